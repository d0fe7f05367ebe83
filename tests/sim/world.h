// world: the harness's way to a simulated cluster, and what can go wrong on that way.
#pragma once

#include "harness/execution/inject/world.h"
#include "harness/execution/run/recovery/emergency.h"
#include "tests/sim/model.h"

namespace ernstfall::sim {

struct Mishaps {
  Nanos round_trip = 20ms;
  // Of commands to nodes and power controls, one in so many; 0: none.
  std::uint32_t lost_questions = 0;
  std::uint32_t lost_answers = 0;
  std::uint32_t late_answers = 0;
  SteadyTime line_down_from = SteadyTime::max();
  SteadyTime line_down_until = {};  // the harness's own
  Nanos no_login_after_boot = {};
  bool key_is_refused = false;
  bool line_stalls = false;          // meanwhile, pings cannot even be sent
  Nanos longest_command{};           // for so long, a silent node may just be busy
  SteadyTime power_down_until = {};  // every power control fails
  bool power_hangs = false;          // meanwhile, it does so in silence
  mutable int failing_power_ons = 0;
  mutable Nanos power_off_late_by = {};  // the next one, which is accepted at once
};

class SimWorld final : public World {
 public:
  static constexpr Nanos kLatestAnswer = 25s;

  explicit SimWorld(Model& its_model) : model(its_model) {}

  Result<std::unique_ptr<Remote>> remote(const Node& node, double time_scale) const override;
  Result<std::unique_ptr<Power>> power(const Node& node, double time_scale) const override;
  Result<std::unique_ptr<HttpEngine>> http(const RunClock& clock) const override;
  Result<std::unique_ptr<ReachEngine>> reach(const RunClock& clock) const override;
  // The real keep_run(), in a process of its own.
  Result<std::unique_ptr<Keeper>> keeper(const std::filesystem::path& program,
                                         const std::filesystem::path& run_folder, Nanos timeout,
                                         double time_scale) const override;
  Result<std::string> address_of(const std::string&) const override { return model.load.address; }
  Result<std::string> ask_locally(const Argv&, const std::stop_token&) const override { return ""; }

  void end_keepers() const;
  TellOwner owner() const;
  bool line_is_up() const { return steady_now() >= mishaps.line_down_until; }

  Model& model;
  Mishaps mishaps;
  // Hears of each order as it is sent: "power off", or what order_name() says.
  std::function<void(const Machine&, const std::string& order)> on_order = [](auto&, auto&) {};
  // Answers the requests for /phone, in place of a push service.
  std::function<mocks::HttpServer::Answer(const Write&)> phone;
  mutable std::vector<std::string> acknowledged;  // the URLs of uploads, as the harness was told
  mutable int keepers_at_work = 0;
  mutable bool has_refused_power = false;
  mutable int late_orders = 0;            // on their way
  mutable std::vector<std::string> told;  // to the owner
  mutable std::vector<OwnerNews::Kind> news_told;

 private:
  mutable std::vector<Scheduler::Process> keepers_;
};

}  // namespace ernstfall::sim
