// codec: the bodies of history records as bytes: a kind byte, then fields, little-endian.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "harness/foundation/history/history.h"

namespace ernstfall::codec {

enum class Kind : std::uint8_t { header = 1, source, sample, event, ledger };

// Longer texts are cut: the history is bounded, and no single record may fill it.
inline constexpr std::size_t kMaxTextBytes = 64U << 10U;
inline constexpr std::size_t kMaxBodyBytes = 4 * kMaxTextBytes;

std::string encode(const HistoryHeader& header);
std::string encode(const Source& source);
std::string encode(const Sample& sample);
std::string encode(const Event& event);
std::string encode(const LedgerRecord& record);

// Adds one record to `history`; false if the body is invalid. Unknown kinds are invalid: a newer
// format has a newer version number in its header.
bool decode_into(History& history, std::string_view body);

}  // namespace ernstfall::codec
