// plan: words and JSON for actions and observations.
#include "harness/execution/faults/plan.h"

#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// In the order of the variants.
enum class ActionKind {};
constexpr auto enum_names(ActionKind) {
  return std::array{"remote", "power", "revive", "script", "upload"};
}
enum class ObservationKind {};
constexpr auto enum_names(ObservationKind) {
  return std::array{"power-is-off", "node-went-down", "node-is-back", "script-sees",
                    "service-holds"};
}

// "kind" says which of the types it is, and each of them is about a node.
template <typename Kind, typename... Types>
void kind_and_node(JsonFields& fields, std::variant<Types...>& value) {
  auto kind = static_cast<Kind>(value.index());
  fields("kind", kind);
  if (fields.input() != nullptr)
    value = std::array{std::variant<Types...>(Types())...}.at(static_cast<std::size_t>(kind));
  fields("node", std::visit([](auto& one) -> std::string& { return one.node; }, value));
}

}  // namespace

std::vector<Observation> accepting_unchanged(std::vector<Observation> observations) {
  for (Observation& observation : observations)
    if (auto* back = std::get_if<NodeIsBack>(&observation)) back->accept_unchanged = true;
  return observations;
}

MaskedCommand RemoteAction::masked(std::string_view mask) const {
  return public_words ? mask_command(argv, *public_words, mask) : MaskedCommand{argv, {}};
}

std::string describe(const Action& action) {
  return std::visit(
      Overloaded{[](const RemoteAction& a) {
                   return fmt::format("{}{}on {}: {}", a.name, a.name.empty() ? "" : " ", a.node,
                                      shell_quote(a.masked().words));
                 },
                 [](const SwitchPower& a) {
                   return fmt::format("power {} {}", name_of(a.operation), a.node);
                 },
                 [](const ReviveAction& a) {
                   return fmt::format("power-cycle {} unless it answers within {}", a.node,
                                      format_duration(a.grace));
                 },
                 [](const ScriptAction& a) {
                   return fmt::format(
                       "on {}: {}{}", a.node, a.name,
                       a.args.empty() ? "" : " (arguments: " + shell_quote(a.args) + ")");
                 },
                 [](const UploadAction& a) {
                   return a.bytes == 0 ? std::string("delete the large file")
                                       : "upload a file of up to " + format_bytes(a.bytes);
                 }},
      action);
}

Text describe(const Observation& observation) {
  return std::visit<Text>(
      Overloaded{[](const PowerIsOff& o) { return Text(Msg::rec_power_says_off, {o.node}); },
                 [](const NodeWentDown& o) {
                   return fmt::format("{} stopped answering or has another boot id", o.node);
                 },
                 [](const NodeIsBack& o) {
                   return fmt::format("{} answers over SSH after a new boot", o.node);
                 },
                 [](const ScriptSees& o) { return fmt::format("{} on {}", o.what, o.node); },
                 [](const ServiceHolds& o) {
                   return o.is_there ? "the service lists the large file"
                                     : "the large file is gone";
                 }},
      observation);
}

void json_fields(JsonFields& fields, Action& action) {
  kind_and_node<ActionKind>(fields, action);
  if (auto* remote = std::get_if<RemoteAction>(&action)) {
    fields("name", remote->name);
    if (fields.input() != nullptr)
      fields("argv", remote->argv);
    else
      fields("argv", remote->masked(kStoredMask).words);
    fields("timeout_ns", remote->timeout);
    fields("attempts", remote->attempts);
    fields("connection_dies", remote->connection_dies);
  } else if (auto* power = std::get_if<SwitchPower>(&action)) {
    fields("operation", power->operation);
    fields("off_for_ns", power->off_for);
  } else if (auto* revive = std::get_if<ReviveAction>(&action)) {
    fields("grace_ns", revive->grace);
  } else if (auto* script = std::get_if<ScriptAction>(&action)) {
    fields("name", script->name);
    fields("token", script->token);
    fields("script", script->script);
    fields("args", script->args);
    fields("timeout_ns", script->timeout);
  } else if (auto* upload = std::get_if<UploadAction>(&action)) {
    fields("token", upload->token);
    fields("bytes", upload->bytes);
    fields("volume", upload->volume);
  }
}

void json_fields(JsonFields& fields, Observation& observation) {
  kind_and_node<ObservationKind>(fields, observation);
  if (auto* down = std::get_if<NodeWentDown>(&observation)) {
    fields("boot_id", down->boot_id_before);
  } else if (auto* back = std::get_if<NodeIsBack>(&observation)) {
    fields("boot_id", back->boot_id_before);
  } else if (auto* script = std::get_if<ScriptSees>(&observation)) {
    fields("what", script->what);
    fields("token", script->token);
    fields("script", script->script);
    fields("args", script->args);
  } else if (auto* holds = std::get_if<ServiceHolds>(&observation)) {
    fields("token", holds->token);
    fields("is_there", holds->is_there);
  }
}

}  // namespace ernstfall
