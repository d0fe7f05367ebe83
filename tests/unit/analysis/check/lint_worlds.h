// lint_worlds: clusters as their nodes described them, and what is planted there.
#pragma once

#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>

#include "harness/analysis/check/lint.h"
#include "tests/mocks/unknown_sections.h"

namespace ernstfall::testing_support {

// What the programs of `check` printed on each node: tests/golden/lint/WORLD/NODE.FAMILY.txt.
class LintWorld {
 public:
  explicit LintWorld(const std::string& name) {
    const std::filesystem::path folder = "tests/golden/lint/" + name;
    cluster_.name = name;
    DrbdConfig drbd{"r0", {}};
    for (const char* node : {"prod", "mirror", "load", "dash"})
      for (const char* family : {"host", "drbd", "k8s"}) {
        std::ifstream file(folder / (std::string(node) + "." + family + ".txt"));
        if (!file) continue;
        std::stringstream text;
        text << file.rdbuf();
        answers_[{node, family}] = text.str();
        if (std::string(family) == "host") cluster_.nodes.emplace_back().name = node;
        if (std::string(family) == "drbd") drbd.nodes.emplace_back(node);
      }
    if (!drbd.nodes.empty()) cluster_.drbd = drbd;
    if (std::filesystem::exists(folder / "load.k8s.txt")) serve();
  }

  ServiceFacts& service() { return *service_; }

  Cluster& cluster() { return cluster_; }
  // false: there is nothing like `from`, so that nothing was planted.
  bool plant(const std::string& node, const std::string& family, const std::string& from,
             const std::string& to) {
    std::string& text = answers_[{node, family}];
    const std::size_t at = text.find(from);
    if (at == std::string::npos) return false;
    text.replace(at, from.size(), to);
    return true;
  }
  void add_flush_proxy(const std::string& node) {
    const std::string section = "== ha-units\nflush-proxy.service active\n";
    if (!plant(node, "host", "== ha-units\n", section))
      plant(node, "host", "== end", section + "== end");
  }
  void lose(const std::string& node, Error why) { lost_.emplace(node, std::move(why)); }
  // Calls `judge` with this world, once for each section of each node that is then unknown.
  template <typename Judge>
  void with_each_section_unknown(const Judge& judge) const {
    for (const auto& [place, printed] : answers_)
      for (const auto& [section, changed] : mocks::with_each_section_unknown(printed)) {
        LintWorld world = *this;
        world.answers_[place] = changed;
        judge(world, place.first, section);
      }
  }

  ClusterFacts facts() const {
    ClusterFacts facts;
    facts.cluster = cluster_;
    facts.read_utc = "2026-12-19T02:00:00Z";
    facts.service = service_;
    facts.power_controls["prod"] = {};
    if (service_) {
      facts.provider_inside = {{"prod", ""}};
      facts.target = parse_upgrade_target({"k3s=1.32.5", "opencloud=7.2"}).value();
      facts.target.image = "opencloudeu/opencloud:7.2.1";
    }
    for (const auto& node : cluster_.nodes) {
      for (const char* family : {"host", "drbd", "k8s"}) {
        const auto said = answers_.find({node.name, family});
        if (said == answers_.end()) continue;
        const auto lost = lost_.find(node.name);
        NodeFacts told(node.name, lost != lost_.end() ? tl::unexpected(lost->second)
                                                      : Result<std::string>(said->second));
        told.asked_s = 1'000;
        told.answered_s = 1'001;
        if (std::string(family) == "host")
          facts.nodes.push_back(host_facts(told));
        else if (std::string(family) == "drbd")
          facts.drbd.push_back(drbd_facts(told, *cluster_.drbd));
        else
          facts.k8s.push_back(k8s_facts(told, cluster_, facts.primary()));
      }
    }
    return facts;
  }

 private:
  // One that Kubernetes runs, as it should be.
  void serve() {
    ServiceConfig config;
    config.url = "https://cloud.example/";
    config.pods = PodSelection{"default", "app=cloud"};
    cluster_.service = config;
    cluster_.runbook.emplace().steps.emplace_back().run =
        words_of("kubectl label node mirror serves=cloud");
    service_ = ServiceFacts{config, 200, 207, 60, false, 200};
    service_->product = kOpenCloudProduct;
    service_->version = "7.2.0";
    service_->provider = LoginProvider{"https://login.example", LoginProvider::State::works};
    service_->stuck_folders = Argv();
  }

  Cluster cluster_;
  std::optional<ServiceFacts> service_;
  std::map<std::pair<std::string, std::string>, std::string> answers_;
  std::map<std::string, Error> lost_;
};

}  // namespace ernstfall::testing_support
