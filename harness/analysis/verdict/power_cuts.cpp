// power_cuts: a share is always of the cuts whose end is known.
#include "harness/analysis/verdict/power_cuts.h"

#include "harness/analysis/verdict/run_facts.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

Text share_of_cuts(Msg sentence, std::uint64_t CutTally::*kind, const PowerCuts& cuts) {
  const CutTally all = cuts.all();
  if (all.*kind == 0) return {};
  const Text share(sentence, {CountValue{all.*kind}, CountValue{all.known()}});
  return cuts.own.*kind > 0 ? share : with_note(share, Msg::cuts_only_earlier);
}

}  // namespace

void json_fields(JsonFields& fields, PowerCuts& cuts) {
  json_fields(fields, static_cast<CountedCuts&>(cuts));
  fields("earlier", cuts.earlier);
  fields.or_null("no_start_because", cuts.no_start);
}

PowerCuts power_cuts_of(const RunFacts& facts) {
  PowerCuts cuts;
  for (const CutOnCopyFacts& cut : facts.cuts_on_copy) {
    ++cuts.own[cut.end];
    cuts.cluster_state = cut.cluster_state;
    cuts.earlier = cut.earlier;
    if (cut.end == CutEnd::does_not_start && cuts.no_start.empty()) cuts.no_start = cut.why;
  }
  return cuts;
}

Text failed_starts_text(const PowerCuts& cuts) {
  const Text share = share_of_cuts(Msg::cuts_no_start, &CutTally::does_not_start, cuts);
  return cuts.no_start.empty() ? share : labelled(share, cuts.no_start);
}

Text other_harms_text(const PowerCuts& cuts) {
  return clauses(share_of_cuts(Msg::cuts_no_uploads, &CutTally::takes_no_uploads, cuts),
                 share_of_cuts(Msg::cuts_lose, &CutTally::uploads_lost, cuts));
}

Text no_harm_text(const PowerCuts& cuts) {
  const CutTally all = cuts.all();
  if (all.bad() > 0 || all.whole == 0) return {};
  if (!all.rules_out_loss())
    return {Msg::cuts_few, {CountValue{all.whole}, CountValue{kCutsForNoLoss}}};
  return {Msg::cuts_harmless, {CountValue{all.whole}, CountValue{rarer_than_one_in(all.whole)}}};
}

bool tells_harm_of_cuts(const Text& text) {
  return text.has(Msg::cuts_no_start) || text.has(Msg::cuts_no_uploads) || text.has(Msg::cuts_lose);
}

}  // namespace ernstfall
