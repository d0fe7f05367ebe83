// rates: counts of one side, as they may have been at the rate of the other.
#include "harness/analysis/compare/rates.h"

#include <algorithm>

#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

struct WriteRates {
  double least = 0;
  double most = 0;
};

// Over the runs that wrote; both 0: none did.
WriteRates write_rates_of(const Rows& runs) {
  WriteRates rates;
  for (const Row& run : runs) {
    const double rate = run->rpo.rate_hz;
    if (rate <= 0) continue;
    rates.least = rates.least > 0 ? std::min(rates.least, rate) : rate;
    rates.most = std::max(rates.most, rate);
  }
  return rates;
}

// Writes come one period apart: `lost` of them span between lost - 1 and lost + 1 periods.
double fewest_at(double lost, double ratio) {
  return std::max(0.0, lost - 1) * ratio;
}
double most_at(double lost, double ratio) {
  return lost > 0 ? (lost + 1) * ratio : 0;
}

}  // namespace

MeasuredValues with_unseen_outages(const Rows& runs) {
  MeasuredValues outages;
  for (const Row& run : runs) {
    auto outage = bounds_of(run->outage);
    if (outage && !run->outage.observed)
      outage->upper = std::max(outage->upper, run->probe_period_ms);
    outages.add(outage);
  }
  return outages;
}

void weigh_write_rates(Measure& loss, const Rows& base, const Rows& candidate) {
  const WriteRates before = write_rates_of(base);
  const WriteRates after = write_rates_of(candidate);
  if (before.least <= 0 || after.least <= 0 || !loss.base.max || !loss.candidate.max) return;
  bool may_differ = false;
  if (loss.outcome == Verdict::fail && after.most > before.least)
    may_differ = fewest_at(loss.candidate.max->lower, before.least / after.most) <
                 loss.base.max->upper + loss.tolerance + 1;
  if (loss.outcome == Verdict::pass && after.least < before.most)
    may_differ = most_at(loss.candidate.max->upper, before.most / after.least) >
                 loss.base.max->upper + loss.rule_out;
  if (!may_differ) return;
  loss.outcome = Verdict::unknown;
  loss.better = false;
  loss.note = {Msg::cmp_write_rates, {short_number(before.least), short_number(after.most)}};
}

}  // namespace ernstfall
