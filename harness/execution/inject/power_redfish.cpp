// power_redfish: switches power through a management controller that speaks Redfish.
#include <algorithm>

#include "harness/execution/inject/power_http.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

constexpr const char* kRedfishSystems = "/redfish/v1/Systems";
constexpr std::size_t kMaxNamedSystems = 16;

// Credentials are sent to this path, so it must stay on the host.
bool is_path(const std::string& text) {
  return text.size() >= 2 && text[0] == '/' && text[1] != '/';
}

class RedfishSwitch final : public PowerSwitch {
 public:
  explicit RedfishSwitch(const PowerConfig& config) : http_(config) {}

  Result<PowerState> state(Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_TRY(const Json system, read_system(deadline, stop));
    if (system.contains("PowerState") && system["PowerState"].is_null())
      return PowerState::changing;  // the schema's word for "not known"
    const std::string state = json_text_at(system, {"PowerState"});
    if (state == "On" || state == "Paused") return PowerState::on;
    if (state == "Off") return PowerState::off;
    if (state == "PoweringOn" || state == "PoweringOff") return PowerState::changing;
    return fail(Errc::protocol, "PowerState is \"{}\"; expected On or Off", http_.quote(state));
  }

  Status order(bool on, Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_TRY(const Json system, read_system(deadline, stop));
    const Json::json_pointer action("/Actions/#ComputerSystem.Reset");
    if (!system.contains(action))
      return fail(Errc::unsupported, "this system has no action ComputerSystem.Reset");
    const Json& reset = system.at(action);
    ERNSTFALL_TRY(const Json allowed, allowed_types(reset, deadline, stop));
    ERNSTFALL_TRY(const std::string type, reset_type(allowed, on));
    const std::string target = json_text_at(reset, {"target"});
    if (!is_path(target))
      return fail(Errc::protocol, "the target of ComputerSystem.Reset is no path: \"{}\"",
                  http_.quote(target));
    ERNSTFALL_TRY(const HttpResponse response,
                  ask(target, deadline, stop, Json{{"ResetType", type}}.dump()));
    if (response.status >= 200 && response.status < 300) return {};
    return http_.refused(response, explanation(response));
  }

  std::string describe() const override {
    return "redfish at " + http_.config().url + ", system " + http_.config().system;
  }

 private:
  // POST if there is a body, else GET.
  Result<HttpResponse> ask(const std::string& path, Deadline deadline, const std::stop_token& stop,
                           const std::string& body = {}) {
    ERNSTFALL_TRY(HttpRequest request, http_.request(body.empty() ? "GET" : "POST", path));
    request.body = body;
    if (!body.empty()) request.headers.push_back("Content-Type: application/json");
    request.headers.push_back("Accept: application/json");
    request.headers.push_back("OData-Version: 4.0");
    ERNSTFALL_CHECK(http_.sign(request, HttpRequest::Auth::basic));
    return http_.send(std::move(request), deadline, stop);
  }

  Result<Json> read_system(Deadline deadline, const std::stop_token& stop) {
    const std::string& id = http_.config().system;
    ERNSTFALL_TRY(const HttpResponse response,
                  ask(std::string(kRedfishSystems) + "/" + id, deadline, stop));
    if (response.status == 200) return http_.json_of(response);
    if (response.status == 404) {
      ERNSTFALL_TRY(const std::string others, systems(deadline, stop));
      return fail(Errc::usage, "there is no system \"{}\" here{}", id, others);
    }
    return http_.refused(response, explanation(response));
  }

  // "; there is 1, 2": which ids would be right.
  Result<std::string> systems(Deadline deadline, const std::stop_token& stop) {
    ERNSTFALL_TRY(const HttpResponse response, ask(kRedfishSystems, deadline, stop));
    const Json document = Json::parse(response.body, nullptr, false);
    if (response.status != 200 || !document.is_object() || !document.contains("Members"))
      return std::string("; nor is there a list of systems: is the url right?");
    std::vector<std::string> names;
    for (const Json& member : document["Members"]) {
      std::string path = json_text_at(member, {"@odata.id"});
      if (path.ends_with('/')) path.pop_back();
      if (names.size() < kMaxNamedSystems && !path.empty())
        names.push_back(path.substr(path.rfind('/') + 1));
    }
    return "; there is " + http_.quote(names.empty() ? "none" : join(names, ", "));
  }

  // Which values ResetType may have: beside the action, or in a resource of their own, as OpenBMC has
  // them. Null: it does not say.
  Result<Json> allowed_types(const Json& reset, Deadline deadline, const std::stop_token& stop) {
    const auto beside = reset.find("ResetType@Redfish.AllowableValues");
    if (beside != reset.end() && beside->is_array()) return *beside;
    const std::string info = json_text_at(reset, {"@Redfish.ActionInfo"});
    if (!is_path(info)) return Json();
    ERNSTFALL_TRY(const HttpResponse response, ask(info, deadline, stop));
    const Json document = Json::parse(response.body, nullptr, false);
    if (response.status == 200 && document.is_object() && document.contains("Parameters"))
      for (const Json& parameter : document["Parameters"])
        if (json_text_at(parameter, {"Name"}) == "ResetType" &&
            parameter.contains("AllowableValues") && parameter["AllowableValues"].is_array())
          return parameter["AllowableValues"];
    return Json();
  }

  // A shutdown is never taken for a power cut.
  Result<std::string> reset_type(const Json& allowed, bool on) const {
    const auto may = [&allowed](const char* type) {
      return allowed.is_null() || contains(allowed, type);
    };
    if (!on && may("ForceOff")) return std::string("ForceOff");
    if (on && may("On")) return std::string("On");
    if (on && may("ForceOn")) return std::string("ForceOn");
    return fail(Errc::unsupported, "this system cannot be switched {}: it allows only {}",
                on ? "on" : "off without a shutdown", http_.quote(allowed.dump()));
  }

  static std::string explanation(const HttpResponse& response) {
    const Json document = Json::parse(response.body, nullptr, false);
    if (!document.is_object()) return response.body;
    const auto& details = json_at(document, {"error", "@Message.ExtendedInfo"});
    const std::string detailed = details.empty() ? "" : json_text_at(details.front(), {"Message"});
    return detailed.empty() ? json_text_at(document, {"error", "message"}) : detailed;
  }

  PowerHttp http_;
};

}  // namespace

std::unique_ptr<PowerSwitch> make_redfish_switch(const PowerConfig& config) {
  return std::make_unique<RedfishSwitch>(config);
}

}  // namespace ernstfall
