// codec: the fields of each kind of record, listed once for encoding and decoding.
#include "harness/foundation/history/codec.h"

#include <concepts>
#include <cstring>
#include <tuple>

#include "harness/foundation/core/text.h"

namespace ernstfall::codec {
namespace {

template <typename T, typename Record>
concept MaybeConst = std::same_as<const T, const Record>;

// The order and the types of these members are the file format.
auto fields(MaybeConst<HistoryHeader> auto& r) {
  return std::tie(r.format_version, r.wall_base_unix_ns, r.run_id);
}
auto fields(MaybeConst<Source> auto& r) {
  return std::tie(r.id, r.name, r.kind, r.node, r.period_ns, r.timeout_ns);
}
auto fields(MaybeConst<Sample> auto& r) {
  return std::tie(r.source, r.scheduled, r.started, r.ended, r.outcome, r.code, r.detail);
}
auto fields(MaybeConst<Event> auto& r) {
  return std::tie(r.source, r.at, r.kind, r.text);
}
auto fields(MaybeConst<LedgerRecord> auto& r) {
  return std::tie(r.source, r.seq, r.step, r.at, r.code, r.detail);
}

template <typename Number>
void put(std::string& body, const Number& value) {
  static_assert(std::is_integral_v<Number> || std::is_enum_v<Number>);
  body.append(reinterpret_cast<const char*>(&value), sizeof value);  // x86 and ARM: little-endian
}

void put(std::string& body, const std::string& text) {
  if (text.size() > kMaxTextBytes) return put(body, elide(text, kMaxTextBytes - 4));
  put(body, static_cast<std::uint32_t>(text.size()));
  body += text;
}

template <typename Number>
bool take(std::string_view& body, Number& value) {
  if (body.size() < sizeof value) return false;
  body.copy(reinterpret_cast<char*>(&value), sizeof value);
  body.remove_prefix(sizeof value);
  return true;
}

bool take(std::string_view& body, std::string& text) {
  std::uint32_t size = 0;
  if (!take(body, size) || size > body.size()) return false;
  text = body.substr(0, size);
  body.remove_prefix(size);
  return true;
}

std::string encode_as(Kind kind, const auto& record) {
  std::string body(1, static_cast<char>(kind));
  std::apply([&](const auto&... field) { (put(body, field), ...); }, fields(record));
  return body;
}

// True when every field was there, and nothing is left over.
bool decode(std::string_view body, auto& record) {
  return std::apply([&](auto&... field) { return (take(body, field) && ...); }, fields(record)) &&
         body.empty();
}

}  // namespace

std::string encode(const HistoryHeader& header) {
  return encode_as(Kind::header, header);
}
std::string encode(const Source& source) {
  return encode_as(Kind::source, source);
}
std::string encode(const Sample& sample) {
  return encode_as(Kind::sample, sample);
}
std::string encode(const Event& event) {
  return encode_as(Kind::event, event);
}
std::string encode(const LedgerRecord& record) {
  return encode_as(Kind::ledger, record);
}

bool decode_into(History& history, std::string_view body) {
  const auto keep = [&history](auto& records, auto& record) {
    if (record.source >= history.sources.size()) return false;
    records.push_back(std::move(record));
    return true;
  };
  Kind kind{};  // NOLINT(bugprone-invalid-enum-default-initialization): read next
  if (!take(body, kind)) return false;
  switch (kind) {
    case Kind::header:
      return decode(body, history.header);
    case Kind::source: {
      Source source;
      if (!decode(body, source) || source.id > history.sources.size()) return false;
      // Each segment repeats the sources that it uses.
      if (source.id == history.sources.size()) history.sources.push_back(std::move(source));
      return true;
    }
    case Kind::sample: {
      Sample sample;
      return decode(body, sample) && sample.outcome <= Outcome::held_back &&
             keep(history.samples, sample);
    }
    case Kind::event: {
      Event event;
      return decode(body, event) && keep(history.events, event);
    }
    case Kind::ledger: {
      LedgerRecord record;
      return decode(body, record) && record.step <= LedgerStep::empty &&
             keep(history.ledger, record);
    }
  }
  return false;
}

}  // namespace ernstfall::codec
