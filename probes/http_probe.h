// http_probe: shared by the HTTP probes: one sample per slot, and a limit on requests to an
// unresponsive service.
#pragma once

#include <functional>
#include <memory>
#include <variant>

#include "harness/foundation/http/engine.h"
#include "probes/ask_until.h"
#include "probes/http_judgement.h"
#include "probes/probe.h"

namespace ernstfall {

// Asks once per slot and never blocks. Every slot gives exactly one sample.
class HttpProbe : public Probe {
 public:
  using Judge = std::function<Judgement(const HttpResponse&)>;  // on the engine's thread
  // What follows a response: the slot's next request, or its judgement.
  using Next = std::function<std::variant<HttpRequest, Judgement>(const HttpResponse&)>;

  HttpProbe(const ProbeContext& context, SourceId source, const ProbeSpec& spec);

  SourceId source() const override { return source_; }
  void fire_between_slots(TimeNs at) override;
  // Waits until nothing is in flight; at most slightly over the timeout.
  void stop() override;

 protected:
  std::string folder_url() const;  // the run's, at the service
  // `request` gets the probe's timeout.
  void ask(TimeNs scheduled, HttpRequest request, Judge judge);
  // Sequential requests that share the timeout. `next` receives every response.
  void ask_in_turn(TimeNs scheduled, HttpRequest first, Next next);
  // The same for an upload. A power cut may take the run's folder, which is as new as its files: then
  // the slot makes it again and repeats `first`, so that our own folder adds nothing to an outage.
  void upload_in_turn(TimeNs scheduled, HttpRequest first, Next next);

  // For start(): these try again until the service cooperates.
  Status make_folder() const;  // the run's, at the service
  Status ask_at_start(HttpRequest request, Judge judge, std::string_view what) const;
  RetryLimits retries() const { return retry_limits(context_.cluster, timeout_); }

  const ProbeContext context_;
  const ServiceConfig& service_;

 private:
  struct State;  // late responses keep it alive
  struct Slot;

  const SourceId source_;
  const Nanos timeout_;
  const std::shared_ptr<State> state_;
  // Of the schedule's thread.
  const Source between_;
  std::optional<SourceId> between_source_;  // defined at the first outage
  bool is_between_slots_ = false;
};

// MKCOL of `url`, with the credentials of `like`.
HttpRequest folder_request(HttpRequest like, std::string url);
// The service, or Errc::usage: a probe of `name` needs one.
Result<const ServiceConfig*> service_of(const Cluster& cluster, std::string_view name);
// A parameter `size`, checked. Errc::usage.
Result<std::size_t> body_size_of(std::span<const ParamSpec> specs, const Params& params);
// Exactly `size` bytes that differ from those of every other tag.
std::string probe_body(std::string_view tag, std::size_t size);

}  // namespace ernstfall
