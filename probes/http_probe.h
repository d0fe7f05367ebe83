// http_probe: the one probe of the service: one sample per slot, and a limit on requests to an
// unresponsive service. Each kind of probe only says what to ask.
#pragma once

#include <functional>
#include <memory>
#include <variant>

#include "probes/ask_until.h"
#include "probes/probe.h"

namespace ernstfall {

// What follows a response: the slot's next request, or its judgement.
using NextStep = std::variant<HttpRequest, Judgement>;

// The requests of one slot. They are sent in turn, and share the probe's timeout.
struct SlotRequests {
  HttpRequest first;
  std::function<NextStep(const HttpResponse&)>
      next;  // on the engine's thread; may outlive the probe
};

struct HttpProbePlan {
  bool needs_folder = false;            // the run's, at the service; it is made first
  std::vector<Question> at_start = {};  // each is repeated until the service cooperates
  std::function<SlotRequests()> slot;   // called once for each slot
};

// Its stop() waits until nothing is in flight; at most slightly over the timeout.
std::unique_ptr<Probe> make_http_probe(const ProbeContext& context, SourceId source,
                                       const ProbeSpec& spec, HttpProbePlan plan);

// MKCOL of `url`, with the credentials of `like`.
HttpRequest folder_request(HttpRequest like, std::string url);
// A power cut may take the run's folder, which is as new as its files. The slot then makes it again
// and repeats its first request, so that our own folder adds nothing to an outage.
SlotRequests mending_folder(const std::string& folder_url, const SlotRequests& upload);
// The service, or Errc::usage: a probe of `name` needs one.
Result<const ServiceConfig*> service_of(const Cluster& cluster, std::string_view name);
// A parameter `size`, checked. Errc::usage.
Result<std::size_t> body_size_of(std::span<const ParamSpec> specs, const Params& params);
// Exactly `size` bytes that differ from those of every other tag.
std::string probe_body(std::string_view tag, std::size_t size);

}  // namespace ernstfall
