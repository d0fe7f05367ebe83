// json_fwd: the two JSON types, for headers that only name them.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace ernstfall {

using Json = nlohmann::json;
using OrderedJson = nlohmann::ordered_json;  // keeps its keys in order, for what people read
class JsonFields;                            // see json_fields.h

}  // namespace ernstfall
