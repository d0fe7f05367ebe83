// fault_samples: a value for every parameter that has no default, so that a test can plan each
// fault of the catalogue.
#pragma once

#include <gtest/gtest.h>

#include <map>
#include <string>

#include "harness/execution/faults/fault.h"

namespace ernstfall::testing_support {

inline Params required_params(const FaultType& type) {
  static const std::map<std::string, std::string, std::less<>> kSamples{
      {"unit", "apache2.service"},
      {"mount", "/srv/cloud"},
      {"device", "/dev/mapper/data"},
      {"ports", "7789"},
      {"rate", "1Mbit"},
      {"delay", "100ms"},
      {"by", "30s"},
      {"share", "10%"},
      {"pod", "default/cloud"},
      {"resource", "r0"},
      {"longer_than", "1400"},
      {"to", "90%"},
      {"selector", "app=cloud"},
      {"pool", "vg0/pool"},
  };
  Params params;
  for (const ParamSpec& spec : type.params) {
    // That of the cluster's service otherwise, and not every cluster of a test has one.
    const bool of_service = spec.name == "unit" && type.name.starts_with("unit.");
    const bool one_of_several = type.only_by_name && spec.name == "delay";
    if (!spec.required && !of_service && !one_of_several) continue;
    const auto sample = kSamples.find(spec.name);
    EXPECT_NE(sample, kSamples.end()) << "give kSamples a value for " << spec.name;
    if (sample != kSamples.end())
      params[std::string(spec.name)] = *parse_param(spec.kind, sample->second);
  }
  return params;
}

inline Scenario power_cut_on(const std::string& on) {
  Scenario scenario;
  scenario.source = "s.yaml";
  FaultStep step;
  step.fault = "node.power-off";
  step.on = on;
  step.params["by"].text = "switch";
  scenario.faults = {step};
  return scenario;
}

}  // namespace ernstfall::testing_support
