// journal_state: folds records into what is still open.
#include "harness/execution/inject/journal_state.h"

#include <algorithm>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {

using nlohmann::json;

namespace {

// `what` is only shown, so an undo that has lost it can still be done.
void undo_fields(JsonFields& fields, UndoEntry& entry) {
  fields("id", entry.id);
  fields("stage", entry.stage);
  fields("what", std::as_const(entry.what));
  fields("node", entry.node);
  fields("undo", entry.undo);
  fields("undone", entry.undone);
  if (fields.input() != nullptr ? !entry.has_dead_man : entry.disarm.empty()) return;
  fields("disarm", entry.disarm);
  fields("disarmed", entry.disarmed);
}

void watch_fields(JsonFields& fields, OrdersAwaited& watch) {
  fields("watched_until_s", watch.until_s);
  fields("open_orders", watch.orders);
  fields("boot_id", watch.boot_id);
}

// The older form, "canary_path" with one of them, is in run folders that are still to be healed.
std::vector<std::string> planned_canaries(const json& line) {
  if (line.contains("canary_path")) return {line.at("canary_path").get<std::string>()};
  return line.value("canary_paths", std::vector<std::string>{});
}

// The entry stays even if its steps cannot be read: it is owed all the same.
Status take_planned_undo(JournalState& state, const json& line) {
  const int id = line.at("id").get<int>();
  std::erase_if(state.undos, [id](const UndoEntry& old) { return old.id == id; });
  UndoEntry& entry = state.undos.emplace_back();
  entry.id = id;
  entry.what = json_text_at(line, {"what"});
  entry.applied = json_text_at(line, {"stage"}) != name_of(UndoEntry::Stage::fault);
  entry.has_dead_man = line.contains("disarm");
  entry.steps_are_lost = !read_into(line, entry, undo_fields);
  if (!entry.steps_are_lost) return {};
  // A step that was only read in part must never be taken.
  entry.undo = entry.disarm = {};
  entry.undone = entry.disarmed = {};
  return fail(Errc::corrupt, "the steps of this undo cannot be read");
}

// A record of an undo whose planning cannot be read still says that something is owed.
UndoEntry& entry_with(JournalState& state, int id) {
  const auto known = std::ranges::find(state.undos, id, &UndoEntry::id);
  if (known != state.undos.end()) return *known;
  UndoEntry& entry = state.undos.emplace_back();
  entry.id = id;
  entry.applied = entry.steps_are_lost = true;
  if (id == kRunbookUndoId) entry.stage = UndoEntry::Stage::restore;
  if (id == kResidueUndoId || id == kServiceUndoId) entry.stage = UndoEntry::Stage::residue;
  return entry;
}

// Journals up to release 2.0.0 have the state only in their sentence.
Open state_in_older_record(const UndoEntry& entry, const json& line) {
  const Msg why = entry.problem.id;
  if (why == Msg::end_way_back_out_of_hours) return Open::waits_for_hours;
  if (line.value("pending", false)) return Open::waits_for_resync;
  if (why == Msg::end_way_back_waits || why == Msg::end_no_way_back)
    return Open::waits_for_redundancy;
  if (why == Msg::users_nobody_answers) return Open::users_out_of_sight;
  if (why == Msg::end_cannot_ask) return Open::users_unknown;
  return entry.id == kServiceUndoId ? Open::users_harmed : Open::failed;
}

void take_progress(UndoEntry& entry, Record kind, const json& line) {
  switch (kind) {
    case Record::applying:
      entry.applied = true;
      // Journals up to release 2.0.0 do not say whether the order has left.
      if (entry.switches_on()) entry.orders.sent = line.value("sent", 1);
      break;
    case Record::ordered:
      entry.applied = true;
      entry.orders = json_as<PowerOrders>(line);
      break;
    case Record::kept:
      entry.kept = json_as<KeptUntil>(line);
      break;
    case Record::applied:
      entry.applied = true;
      break;
    case Record::confirmed:
      entry.applied = entry.confirmed = true;
      break;
    case Record::undoing:
      entry.state = Open::begun;
      ++entry.tries;
      break;
    case Record::dirty:
      entry.problem = message_at(line, "why");
      entry.state = value_named<Open>(json_text_at(line, {"state"}))
                        .value_or(state_in_older_record(entry, line));
      break;
    case Record::clean:
      entry.clean = true;
      entry.state = Open::owed;
      entry.problem = {};
      entry.watch.reset();
      if (line.contains("watched_until_s")) read_into(line, entry.watch.emplace(), watch_fields);
      break;
    default:
      break;
  }
}

Status take_record(JournalState& state, Record kind, const json& line) {
  switch (kind) {
    case Record::run_begin:
      state.cluster_file = json_text_at(line, {"cluster_file"});
      state.language = parse_language(json_text_at(line, {"language"})).value_or(Language::english);
      state.run_id = line.at("run_id").get<std::string>();
      state.cluster = line.at("cluster").get<std::string>();
      break;
    case Record::initial_state:
      state.initial_state = line.at("state").get<std::string>();
      state.found = line.value("found", FoundLevels());
      break;
    case Record::service_answered:
      state.service = {line.value("health", false), line.value("uploads", false)};
      break;
    case Record::run_end:
      state.ended = true;
      break;
    case Record::lock_planned:
    case Record::lock_released:
      state.lock_owner = kind == Record::lock_planned ? line.at("owner").get<std::string>() : "";
      state.reboots_locked = line.value("reboots", false);
      break;
    case Record::files_planned:
    case Record::files_removed:
      state.files_left = kind == Record::files_planned;
      state.canary_paths = state.files_left ? planned_canaries(line) : std::vector<std::string>{};
      break;
    case Record::undo_planned:
      return take_planned_undo(state, line);
    case Record::accepted:
      state.accepted = {line.value("at", ""), line.value("reason", ""),
                        line.value("differences", std::vector<std::string>{})};
      break;
    case Record::late_cut:
      state.late_cut = json_as<LateCut>(line);
      break;
    case Record::owner_told:
      state.owner_is_told = line.value("emergency", false);
      break;
    case Record::healed:
      break;
    default:
      take_progress(entry_with(state, line.at("id").get<int>()), kind, line);
  }
  return {};
}

}  // namespace

void json_fields(JsonFields& fields, PowerOrders& orders) {
  fields("sent", orders.sent);
  fields("has_cut", orders.has_cut);
  fields("due_s", orders.due_s);
}

void json_fields(JsonFields& fields, KeptUntil& kept) {
  fields("until_s", kept.until_s);
  fields("at_most_s", kept.at_most_s);
}

void json_fields(JsonFields& fields, FilesAtRisk& files) {
  fields("count", files.count);
  fields("first", files.first);
  message_field(fields, "problem", files.problem);
}

void json_fields(JsonFields& fields, LateCut& cut) {
  fields("node", cut.node);
  fields("after_s", cut.after_s);
  fields("by_s", cut.by_s);
  fields("had_data", cut.had_data);
  fields("files", cut.files);
}

Text late_cut_text(const LateCut& cut) {
  return {cut.had_data ? Msg::end_late_cut_exposed : Msg::end_late_cut,
          {cut.node, UtcValue{format_utc(std::chrono::system_clock::from_time_t(cut.by_s))}}};
}

bool UndoEntry::switches_on() const {
  return std::ranges::any_of(
      undo, [](const Action& action) { return std::holds_alternative<SwitchPower>(action); });
}

json undo_to_json(const UndoEntry& entry) {
  return json_of(entry, undo_fields);
}

json clean_record(int id, const std::string& by, const std::optional<OrdersAwaited>& watch) {
  json record = watch ? json(json_of(*watch, watch_fields)) : json::object();
  record["id"] = id;
  record["by"] = by;
  return record;
}

UndoEntry residue_undo() {
  UndoEntry entry;
  entry.id = kResidueUndoId;
  entry.stage = UndoEntry::Stage::residue;
  entry.what = "residue";
  return entry;
}

UndoEntry service_undo() {
  UndoEntry entry = residue_undo();
  entry.id = kServiceUndoId;
  entry.what = "service";
  return entry;
}

Status JournalState::take_line(const std::string& line) {
  try {
    const json record = json::parse(line);
    const auto kind = value_named<Record>(record.at("kind").get<std::string>());
    last_at = json_text_at(record, {"at"});
    if (kind) return take_record(*this, *kind, record);
    if (record.contains("id")) entry_with(*this, record.at("id").get<int>());
    return {};
  } catch (const json::exception& error) {
    return fail(Errc::corrupt, "this line cannot be read: {}", error.what());
  }
}

const UndoEntry* JournalState::open(UndoEntry::Stage stage) const {
  const auto owed = std::ranges::find_if(
      undos, [stage](const UndoEntry& entry) { return !entry.clean && entry.stage == stage; });
  return owed == undos.end() ? nullptr : &*owed;
}

const UndoEntry* JournalState::open(int id) const {
  const UndoEntry* const entry = find_by(undos, &UndoEntry::id, id);
  return entry != nullptr && !entry->clean ? entry : nullptr;
}

bool JournalState::is_pending() const {
  return has_open_undo() && std::ranges::all_of(undos, [](const UndoEntry& entry) {
           return entry.clean || entry.is_pending();
         });
}

json JournalState::before() const {
  const json state = json::parse(initial_state, nullptr, false);
  return state.is_object() ? state : json::object();
}

std::string JournalState::former_primary() const {
  const json nodes = before();
  for (const auto& [node, sections] : nodes.items())
    if (json_text_at(sections, {"drbd"}).starts_with("Primary")) return node;
  return {};
}

bool JournalState::has_open_undo() const {
  return !std::ranges::all_of(undos, &UndoEntry::clean);
}

bool JournalState::is_watched() const {
  return std::ranges::any_of(undos, [](const UndoEntry& entry) { return entry.watch.has_value(); });
}

bool JournalState::is_watched_now() const {
  return std::ranges::any_of(undos, [](const UndoEntry& entry) {
    return entry.watch && entry.watch->until_s > unix_now_s();
  });
}

bool JournalState::owes_nothing() const {
  return !has_open_undo() && !is_watched() && !files_left && lock_owner.empty();
}

}  // namespace ernstfall
