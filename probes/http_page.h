// http_page: polls a page of the service: through the ingress for http.get, bypassing it for
// http.direct.
#pragma once

#include <array>
#include <memory>

#include "probes/probe.h"

namespace ernstfall {

inline constexpr std::array kPageParams{
    ParamSpec{"path", ParamValue::Kind::text, "/status.php", false, "what to ask for"},
    ParamSpec{"json", ParamValue::Kind::object, "{}", false,
              "members that the answer must have, compared as JSON: {installed: true}"},
    ParamSpec{"contains", ParamValue::Kind::text, "", false, "text that must be in the answer"},
    ParamSpec{"login", ParamValue::Kind::boolean, "false", false,
              "ask as the user of the cluster file"}};

// Probes `service` at its `url`. With a `node`, the samples describe that node and do not count
// towards whether users are served.
Result<std::unique_ptr<Probe>> make_page_probe(const ProbeContext& context, const ProbeSpec& spec,
                                               const ServiceConfig& service, const Node* node);

}  // namespace ernstfall
