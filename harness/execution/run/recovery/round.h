// round: one round of a recovery, from the undo of a run's faults to its files and locks.
#pragma once

#include "harness/execution/run/recovery/healing.h"
#include "harness/execution/run/recovery/order_watch.h"

namespace ernstfall {

// `is_alone`: the run's own process is gone. `orders` is null if the run watches by itself.
void take_round(Healing& healer, Journal& journal, OrderWatch* orders, bool is_alone);

}  // namespace ernstfall
