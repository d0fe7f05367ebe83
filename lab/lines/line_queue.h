// line_queue: one direction of a line. Decides when each frame arrives, or that it is lost. Does no I/O.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <random>
#include <string>
#include <string_view>

#include "harness/foundation/core/clock.h"

namespace ernstfall {

class LineQueue {
 public:
  struct Shape {
    Nanos delay{};
    double bits_per_s = 0;
    double loss_percent = 0;
  };
  LineQueue(const Shape& shape, std::uint32_t seed);

  void send(std::string_view frame, Nanos now);
  // The oldest frame that has arrived by now.
  std::optional<std::string> receive(Nanos now);
  bool empty() const { return travelling_.empty(); }

 private:
  struct Frame {
    Nanos arrival;
    std::string bytes;
  };
  Nanos time_to_send(std::size_t bytes) const;

  Shape shape_;
  std::mt19937 random_;
  Nanos busy_until_{};
  std::deque<Frame> travelling_;
};

}  // namespace ernstfall
