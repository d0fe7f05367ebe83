// line_queue: a modem's buffer that drains at the line's rate, then the delay.
#include "lab/lines/line_queue.h"

#include <algorithm>

namespace ernstfall {

LineQueue::LineQueue(const Shape& shape, std::uint32_t seed) : shape_(shape), random_(seed) {}

Nanos LineQueue::time_to_send(std::size_t bytes) const {
  return Nanos(static_cast<std::int64_t>(static_cast<double>(bytes) * 8e9 / shape_.bits_per_s));
}

void LineQueue::send(std::string_view frame, Nanos now) {
  // TCP fills a line only if the buffer holds a round trip, and its first burst of ten frames.
  const Nanos buffer =
      std::max({Nanos(std::chrono::milliseconds(50)), 2 * shape_.delay, time_to_send(16U << 10U)});
  if (busy_until_ - now > buffer) return;
  busy_until_ = std::max(busy_until_, now) + time_to_send(frame.size());
  if (std::bernoulli_distribution(shape_.loss_percent / 100)(random_)) return;
  travelling_.push_back({busy_until_ + shape_.delay, std::string(frame)});
}

std::optional<std::string> LineQueue::receive(Nanos now) {
  if (travelling_.empty() || travelling_.front().arrival > now) return std::nullopt;
  std::string bytes = std::move(travelling_.front().bytes);
  travelling_.pop_front();
  return bytes;
}

}  // namespace ernstfall
