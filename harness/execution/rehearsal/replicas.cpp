// replicas: a piece differs only if both sides keep their different hashes across flushes. One
// that does not match is read again in smaller parts, which sets apart what is being written.
#include "harness/execution/rehearsal/replicas.h"

#include <algorithm>

#include "embedded/rehearsal.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

constexpr std::uint64_t kBlockBytes = 4096;
constexpr std::uint64_t kPieceBytes = 128U << 20U;  // each costs the start of a program
constexpr std::uint64_t kFirstBatchBytes = 2 * kPieceBytes;
constexpr std::uint64_t kLargestBatchBytes = 32 * kPieceBytes;
constexpr std::chrono::seconds kBatchTimeMax{20};
constexpr std::chrono::seconds kNameFilesMax{120};
constexpr int kNarrowingRounds = 12;
constexpr std::uint64_t kPartsOfAPiece = 8;
// Three, not two: a block may change and change back, as a bitmap does for a temporary file.
constexpr int kReadingsOfADifference = 3;
constexpr std::size_t kMostPiecesAtOnce = 256;
// With more than that, the disk needs a repair more than further reading.
constexpr std::size_t kMostDifferences = 256;
constexpr std::uint64_t kMostDifferingBytes = 256U << 20U;

// What one hash is taken of.
struct Piece {
  std::vector<Extent> extents;
  std::string hashes = {};  // of both sides
  int readings = 0;         // in a row with these hashes
};

std::uint64_t bytes_of(const std::vector<Extent>& extents) {
  std::uint64_t bytes = 0;
  for (const Extent& extent : extents) bytes += extent.bytes;
  return bytes;
}

std::vector<Extent> extents_of(const std::vector<Piece>& pieces) {
  std::vector<Extent> extents;
  for (const Piece& piece : pieces)
    extents.insert(extents.end(), piece.extents.begin(), piece.extents.end());
  return extents;
}

std::vector<Piece> cut_into_pieces(const std::vector<Extent>& extents, std::uint64_t piece_bytes) {
  std::vector<Piece> pieces;
  std::uint64_t room = 0;
  for (Extent rest : extents)
    while (rest.bytes > 0) {
      if (room == 0) {
        pieces.emplace_back();
        room = piece_bytes;
      }
      const std::uint64_t bytes = std::min(room, rest.bytes);
      pieces.back().extents.push_back({rest.offset, bytes});
      rest = {rest.offset + bytes, rest.bytes - bytes};
      room -= bytes;
    }
  return pieces;
}

// In order, with those that touch or overlap made one.
std::vector<Extent> merged(std::vector<Extent> extents) {
  std::ranges::sort(extents, {}, &Extent::offset);
  std::vector<Extent> joined;
  for (const Extent& extent : extents)
    if (!joined.empty() && extent.offset <= joined.back().end())
      joined.back().bytes = std::max(joined.back().end(), extent.end()) - joined.back().offset;
    else
      joined.push_back(extent);
  return joined;
}

bool overlap(const Extent& one, const Extent& other) {
  return one.offset < other.end() && other.offset < one.end();
}

Argv as_words(const std::vector<Extent>& extents) {
  Argv words;
  for (const Extent& extent : extents)
    words.push_back(fmt::format("{}:{}", extent.offset, extent.bytes));
  return words;
}

// Lines "OFFSET:BYTES", or "OFFSET:BYTES:FILE". The last one ends the list, and is left out.
Result<std::vector<BlockDifference>> parse_extents(const Argv& lines) {
  std::vector<BlockDifference> all;
  for (const std::string& line : std::span(lines).first(lines.size() - 1)) {
    const Argv fields = split(line, ':');
    BlockDifference& found = all.emplace_back();
    if (fields.size() < 2 || !parse_number(fields[0], found.extent.offset) ||
        !parse_number(fields[1], found.extent.bytes))
      return fail(Errc::protocol, "no extent: {}", elide(line, 80));
    if (fields.size() > 2) found.file = line.substr(fields[0].size() + fields[1].size() + 2);
  }
  return all;
}

// What came of pieces that did not match at first.
struct Narrowed {
  std::vector<Extent> differing;
  std::vector<Extent> busy;  // larger than a block, so that a difference could hide there
};

// A function of replicas.sh on both at once; the Primary's answer comes first.
Result<std::array<Argv, 2>> ask_both(const Replicas& replicas, const Argv& call) {
  const std::array sides{replicas.primary, replicas.standby};
  const auto said =
      in_parallel(sides, [&](const NodeCall& side) { return side(embedded::replicas_sh, call); });
  for (const auto& answer : said) ERNSTFALL_CHECK(answer);
  return std::array{*said[0], *said[1]};
}

class BlockComparison {
 public:
  BlockComparison(const Replicas& replicas, const CompareBudget& budget, Coverage& coverage)
      : replicas_(replicas), budget_(budget), coverage_(coverage) {}

  Status go() {
    ERNSTFALL_CHECK(look_at_known_differences());
    const Status read = go_round();
    // Naming walks the whole file system, so it is done once for all that a run finds.
    const Status named = read || read.error().code != Errc::cancelled ? name_files() : Status();
    return read ? named : read;
  }

 private:
  Status look_at_known_differences() {
    if (coverage_.differences.empty()) return {};
    known_ = coverage_.differences;
    ERNSTFALL_TRY(suspects_, still_differing(pluck(known_, &BlockDifference::extent)));
    return is_too_much(suspects_) ? name_files() : Status();
  }

  static bool is_too_much(const std::vector<Extent>& extents) {
    return extents.size() > kMostDifferences || bytes_of(extents) > kMostDifferingBytes;
  }

  Status go_round() {
    const std::uint64_t first = coverage_.next_offset;
    for (bool wrapped = false; compared_bytes_ < budget_.bytes && !budget_.deadline.expired();) {
      if (is_too_much(pluck(named_, &BlockDifference::extent))) break;
      ERNSTFALL_CHECK(compare_batch(wrapped ? first : std::numeric_limits<std::int64_t>::max()));
      if (is_too_much(suspects_)) ERNSTFALL_CHECK(name_files());
      ERNSTFALL_CHECK(budget_.advanced(compared_bytes_));
      if (wrapped && coverage_.next_offset == 0) break;  // the device has shrunk
      wrapped = wrapped || coverage_.next_offset == 0;
      if (wrapped && coverage_.next_offset >= first) break;
    }
    return {};
  }

  Status compare_batch(std::uint64_t until) {
    const std::uint64_t from = coverage_.next_offset;
    const std::uint64_t wanted = std::min(batch_bytes_, budget_.bytes - compared_bytes_);
    std::uint64_t next = 0;
    ERNSTFALL_TRY(const auto used, used_extents(from, until, wanted, next));
    std::vector<Piece> pieces = cut_into_pieces(used, kPieceBytes);
    const auto left = std::chrono::ceil<std::chrono::seconds>(budget_.deadline.remaining());
    ERNSTFALL_TRY(const auto hashes,
                  hash(pieces, std::clamp(left, std::chrono::seconds(1), kBatchTimeMax)));
    const bool ran_out_of_time = hashes.size() < pieces.size();
    if (ran_out_of_time) next = pieces[hashes.size()].extents.front().offset;
    pieces.resize(hashes.size());
    const std::uint64_t bytes = bytes_of(extents_of(pieces));
    batch_bytes_ = ran_out_of_time ? bytes : std::min(2 * batch_bytes_, kLargestBatchBytes);
    ERNSTFALL_TRY(const Narrowed narrowed, narrow(unequal(std::move(pieces), hashes)));
    note_suspects(narrowed.differing);
    compared_bytes_ += bytes;
    if (next > from)
      coverage_.add({{from, next - from}, bytes, bytes_of(narrowed.busy), budget_.began_unix_s});
    else
      coverage_.next_offset = 0;
    return {};
  }

  // They are findings from now on, even if the run ends before they have names.
  void note_suspects(const std::vector<Extent>& found) {
    for (const Extent& extent : found) {
      suspects_.push_back(extent);
      if (std::ranges::none_of(coverage_.differences, [&](const BlockDifference& known) {
            return overlap(known.extent, extent);
          }))
        coverage_.differences.push_back({extent, {}, budget_.began_unix_s});
    }
    suspects_ = merged(std::move(suspects_));
  }

  Result<Argv> ask_file_system(const std::string& question, const Argv& arguments) const {
    ERNSTFALL_TRY(Argv lines, replicas_.primary(embedded::replicas_sh,
                                                with_more({"ask_file_system", replicas_.drbd.disk,
                                                           replicas_.drbd.mount, question},
                                                          arguments)));
    if (lines.empty()) return fail(Errc::protocol, "the Primary does not say which blocks it uses");
    return lines;
  }

  Result<std::vector<Extent>> used_extents(std::uint64_t from, std::uint64_t until,
                                           std::uint64_t bytes, std::uint64_t& next) {
    const std::uint64_t whole_blocks = (bytes + kBlockBytes - 1) / kBlockBytes * kBlockBytes;
    ERNSTFALL_TRY(const Argv lines,
                  ask_file_system("used", {std::to_string(from), std::to_string(until),
                                           std::to_string(whole_blocks)}));
    const Argv totals = words_of(lines.back());
    if (totals.size() != 3 || !parse_number(totals[0], next) ||
        !parse_number(totals[1], coverage_.device_bytes) ||
        !parse_number(totals[2], coverage_.used_bytes))
      return fail(Errc::protocol, "the Primary's list of used blocks has no end");
    ERNSTFALL_TRY(const auto used, parse_extents(lines));
    return pluck(used, &BlockDifference::extent);
  }

  // Empty where both sides agree. With a limit, the last pieces may be missing.
  Result<Argv> hash(const std::vector<Piece>& pieces, std::chrono::seconds limit) const {
    if (pieces.empty()) return Argv();
    Argv call{"hash_pieces", replicas_.drbd.disk, std::to_string(limit.count())};
    for (const Piece& piece : pieces) call.push_back(join(as_words(piece.extents), ","));
    ERNSTFALL_TRY(const auto said, ask_both(replicas_, call));
    Argv hashes(std::min({said[0].size(), said[1].size(), pieces.size()}));
    if (hashes.size() < (limit.count() > 0 ? 1 : pieces.size()))
      return fail(Errc::protocol, "not every range was hashed");
    for (std::size_t i = 0; i < hashes.size(); ++i)
      if (said[0][i] != said[1][i]) hashes[i] = said[0][i] + said[1][i];
    return hashes;
  }

  static std::vector<Piece> unequal(std::vector<Piece> pieces, const Argv& hashes) {
    for (std::size_t i = 0; i < pieces.size(); ++i) {
      pieces[i].readings = hashes[i] == pieces[i].hashes ? pieces[i].readings + 1 : 1;
      pieces[i].hashes = hashes[i];
    }
    std::erase_if(pieces, [](const Piece& piece) { return piece.hashes.empty(); });
    return pieces;
  }

  // False if none could be made smaller.
  static bool split_pieces(std::vector<Piece>& pieces) {
    std::vector<Piece> parts;
    const std::size_t before = pieces.size();
    std::size_t count = before;
    for (Piece& piece : pieces) {
      const std::uint64_t blocks = (bytes_of(piece.extents) + kBlockBytes - 1) / kBlockBytes;
      if (blocks <= 1 || count + kPartsOfAPiece > kMostPiecesAtOnce) {
        parts.push_back(std::move(piece));
        continue;
      }
      const std::vector<Piece> smaller = cut_into_pieces(
          piece.extents, (blocks + kPartsOfAPiece - 1) / kPartsOfAPiece * kBlockBytes);
      count += smaller.size() - 1;
      parts.insert(parts.end(), smaller.begin(), smaller.end());
    }
    pieces = std::move(parts);
    return count > before;
  }

  Result<Narrowed> narrow(std::vector<Piece> pieces) const {
    Narrowed narrowed;
    for (int round = 0; round < kNarrowingRounds && !pieces.empty(); ++round) {
      const bool has_split = split_pieces(pieces);
      const auto is_nearly_certain = [](const Piece& piece) { return piece.readings > 1; };
      if (!has_split || std::ranges::any_of(pieces, is_nearly_certain))
        ERNSTFALL_CHECK(replicas_.primary(embedded::replicas_sh, {"flush", replicas_.drbd.mount}));
      ERNSTFALL_TRY(const Argv hashes, hash(pieces, {}));
      pieces = unequal(std::move(pieces), hashes);
      std::erase_if(pieces, [&narrowed](const Piece& piece) {
        if (piece.readings < kReadingsOfADifference) return false;
        narrowed.differing.insert(narrowed.differing.end(), piece.extents.begin(),
                                  piece.extents.end());
        return true;
      });
    }
    // A single block that keeps changing is written to both disks all the time.
    std::erase_if(pieces, [](const Piece& one) { return bytes_of(one.extents) <= kBlockBytes; });
    narrowed.busy = extents_of(pieces);
    return narrowed;
  }

  // What is too busy to tell is not known to be repaired.
  Result<std::vector<Extent>> still_differing(const std::vector<Extent>& extents) const {
    std::vector<Piece> pieces;
    for (const Extent& extent : extents)
      std::ranges::move(cut_into_pieces({extent}, kPieceBytes), std::back_inserter(pieces));
    ERNSTFALL_TRY(const Argv hashes, hash(pieces, {}));
    ERNSTFALL_TRY(Narrowed narrowed, narrow(unequal(std::move(pieces), hashes)));
    narrowed.differing.insert(narrowed.differing.end(), narrowed.busy.begin(), narrowed.busy.end());
    return merged(std::move(narrowed.differing));
  }

  Result<std::vector<BlockDifference>> owners_of(const std::vector<Extent>& extents) const {
    if (extents.empty()) return {};
    ERNSTFALL_TRY(const Argv lines,
                  ask_file_system("owners", with_more({std::to_string(kNameFilesMax.count())},
                                                      as_words(extents))));
    if (lines.back() != "end")
      return fail(Errc::protocol, "the Primary's list of files has no end");
    return parse_extents(lines);
  }

  // Suspects may be larger than the damage, so each file's part of them is compared by itself.
  Status name_files() {
    ERNSTFALL_TRY(const auto owners, owners_of(suspects_));
    ERNSTFALL_TRY(const auto differing, still_differing(pluck(owners, &BlockDifference::extent)));
    for (const BlockDifference& owner : owners)
      for (const Extent& extent : differing) {
        if (!overlap(owner.extent, extent)) continue;
        const std::uint64_t from = std::max(owner.extent.offset, extent.offset);
        add_named({{from, std::min(owner.extent.end(), extent.end()) - from}, owner.file});
      }
    coverage_.differences = named_;
    suspects_.clear();
    return {};
  }

  void add_named(BlockDifference found) {
    const auto overlaps = [&found](const auto& other) {
      return overlap(other.extent, found.extent);
    };
    const auto known = std::ranges::find_if(known_, overlaps);
    found.since_unix_s = known != known_.end() ? known->since_unix_s : budget_.began_unix_s;
    std::erase_if(named_, overlaps);
    named_.push_back(std::move(found));
  }

  const Replicas& replicas_;
  const CompareBudget& budget_;
  Coverage& coverage_;
  std::uint64_t batch_bytes_ = kFirstBatchBytes;
  std::uint64_t compared_bytes_ = 0;
  std::vector<BlockDifference> known_;  // before this run
  std::vector<Extent> suspects_;        // differ, but may hold no data
  std::vector<BlockDifference> named_;
};

}  // namespace

Result<Text> compare_generations(const Replicas& replicas) {
  ERNSTFALL_TRY(const auto said, ask_both(replicas, {"generation"}));
  if (said[0].empty() || said[1].empty()) return fail(Errc::protocol, "drbdadm get-gi failed");
  if (said[0] == said[1]) return Text(Msg::reh_same_generation, {join(said[0], ", ")});
  return fail_with(Errc::corrupt,
                   {Msg::reh_other_generation, {join(said[1], ", "), join(said[0], ", ")}});
}

Result<Text> find_online_verify(const Replicas& replicas) {
  ERNSTFALL_TRY(const Argv day,
                replicas.standby(embedded::replicas_sh, {"last_verify", replicas.drbd.disk}));
  if (!day.empty()) return Text(Msg::reh_verified, {day.front()});
  return fail_with(Errc::unsupported, {Msg::reh_not_verified, {replicas.drbd.resource}});
}

Status compare_blocks(const Replicas& replicas, const CompareBudget& budget, Coverage& coverage) {
  return BlockComparison(replicas, budget, coverage).go();
}

}  // namespace ernstfall
