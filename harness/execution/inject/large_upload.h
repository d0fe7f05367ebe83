// large_upload: carries out an UploadAction, and looks for its file.
#pragma once

#include "harness/execution/inject/executor.h"

namespace ernstfall {

Status run_upload(const NodeSet& nodes, const UploadAction& action, const std::stop_token& stop);
Result<Text> see_upload(const NodeSet& nodes, const ServiceHolds& wanted,
                        const std::stop_token& stop);

}  // namespace ernstfall
