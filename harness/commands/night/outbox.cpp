// outbox: one JSON file for each cluster file, padded with spaces.
#include "harness/commands/night/outbox.h"

#include <fcntl.h>
#include <unistd.h>

#include "harness/commands/output.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/recipients.h"
#include "harness/input/cluster/stored_cluster.h"
#include "harness/input/config/keys.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kOutboxBytes = 32U << 10U;
constexpr std::size_t kDecidedMax = 16;
constexpr std::ptrdiff_t kUndeliveredMax = 8;  // for each recipient

void undelivered_fields(JsonFields& fields, UndeliveredMessage& message) {
  fields("recipient", message.recipient);
  fields("time", message.utc);
  fields("title", message.title);
}

void outbox_fields(JsonFields& fields, Outbox& outbox) {
  fields("schema_version", outbox.schema_version);
  fields("recipients", outbox.recipients);
  fields("undelivered", outbox.undelivered, undelivered_fields);
  fields("wait_for_all_clear", outbox.wait_for_all_clear);
  fields("invocation", outbox.invocation);
  fields("folder", outbox.folder);
  fields("decided", outbox.decided);
}

// Writing in place needs no new block, but a power cut can tear it. So that is the second choice.
Status write_outbox(const fs::path& path, const Outbox& outbox) {
  std::string text = dump_json(json_of(outbox, outbox_fields));
  text.resize(std::max(text.size(), kOutboxBytes), ' ');
  const Status replaced = write_file_atomic(path, text, kPrivateMode);
  if (replaced) return {};
  const Fd file(::open(path.c_str(), O_WRONLY | O_CLOEXEC));
  const bool is_written = file.valid() &&
                          ::pwrite(file.get(), text.data(), text.size(), 0) == std::ssize(text) &&
                          ::fdatasync(file.get()) == 0;
  return is_written ? Status() : replaced;
}

}  // namespace

void Outbox::keep(UndeliveredMessage message) {
  std::erase_if(undelivered, [&message](const UndeliveredMessage& old) {
    return old.recipient == message.recipient && old.title == message.title;
  });
  constexpr auto kRecipient = &UndeliveredMessage::recipient;
  if (std::ranges::count(undelivered, message.recipient, kRecipient) >= kUndeliveredMax)
    undelivered.erase(std::ranges::find(undelivered, message.recipient, kRecipient));
  undelivered.push_back(std::move(message));
}

void Outbox::note_decided(const std::string& id) {
  if (!id.empty()) add_once(decided, id);
  if (decided.size() > kDecidedMax) decided.erase(decided.begin());
}

Result<fs::path> outbox_path(const fs::path& cluster_file) {
  ERNSTFALL_TRY(const fs::path cache, cache_folder());
  ERNSTFALL_CHECK(make_directories(cache / "outbox"));
  std::error_code no_file;
  const std::string file = fs::absolute(cluster_file, no_file).lexically_normal().string();
  if (no_file) return fail(Errc::usage, "there is no cluster file");
  return cache / "outbox" / (sha256_hex(file).substr(0, 16) + ".json");
}

Outbox read_outbox(const fs::path& cluster_file) {
  return json_as<Outbox>(outbox_path(cluster_file).and_then(read_json).value_or(Json()),
                         outbox_fields);
}

void change_outbox(const fs::path& cluster_file, const std::function<void(Outbox&)>& change) {
  Outbox outbox = read_outbox(cluster_file);
  change(outbox);
  warn_on(outbox_path(cluster_file).and_then([&outbox](const fs::path& path) {
    return write_outbox(path, outbox);
  }));
}

Cluster recipients_of(const fs::path& cluster_file) {
  if (auto valid = load_cluster(cluster_file)) return std::move(*valid);
  const Recipients today =
      parse_recipients(recipients_part(yaml::read_config(cluster_file).value_or("")), cluster_file);
  const Recipients kept = parse_recipients(read_outbox(cluster_file).recipients, cluster_file);
  return today.is_whole || !kept.is_whole ? today.cluster : kept.cluster;
}

void remember_recipients(const Cluster& valid) {
  const auto text = yaml::read_config(valid.source);
  const std::string part = valid.notify.empty() || !text ? "" : recipients_part(*text);
  if (part != read_outbox(valid.source).recipients)
    change_outbox(valid.source, [&part](Outbox& outbox) { outbox.recipients = part; });
}

}  // namespace ernstfall
