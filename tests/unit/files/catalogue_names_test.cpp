// catalogue_names_test: no part of the program goes by the name of a fault, a probe or a check. What
// they do is said in their own files (FaultTrait, Invariant, service_rank), and who asks for one of
// them writes kConverged.name. A list of names elsewhere is wrong as soon as a fault is added.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/verdict/check.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/files.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

std::vector<std::string> catalogue_names() {
  std::vector<std::string> names;
  for (const FaultType* fault : all_faults()) names.emplace_back(fault->name);
  for (const ProbeType* probe : all_probes()) names.emplace_back(probe->name);
  for (const CheckType* check : all_checks()) names.emplace_back(check->name);
  return names;
}

// The lines of a source that have one of the names as a string, "FILE:LINE: NAME". A sentence for
// people may hold it.
std::vector<std::string> uses_in(const std::string& file, const std::string& source,
                                 const std::vector<std::string>& names) {
  std::vector<std::string> uses;
  int number = 0;
  std::istringstream lines(source);
  for (std::string line; std::getline(lines, line);) {
    ++number;
    const std::string code = line.substr(0, line.find("//"));
    for (const std::string& name : names) {
      // "rpo" is a key of JSON, too.
      const bool a_word = name.find_first_of(".-") == std::string::npos;
      if (code.find((a_word ? "== \"" : "\"") + name + "\"") != std::string::npos)
        uses.push_back(file + ":" + std::to_string(number) + ": " + name);
    }
  }
  return uses;
}

// Its own file, where it says its name to itself.
bool is_own_file(const std::string& source, const std::string& name) {
  return source.find(".name = \"" + name + "\"") != std::string::npos;
}

TEST(CatalogueNames, StandInTheirOwnFilesOnly) {
  std::vector<std::string> uses;
  std::size_t files = 0;
  for (const char* folder : {"harness", "probes", "reports", "lab"})
    for (const auto& entry : fs::recursive_directory_iterator(folder)) {
      const std::string ending = entry.path().extension();
      if (ending != ".cpp" && ending != ".h") continue;
      ++files;
      const std::string source = read_file(entry.path()).value();
      std::vector<std::string> names = catalogue_names();
      std::erase_if(names, [&](const std::string& name) { return is_own_file(source, name); });
      for (std::string& use : uses_in(entry.path(), source, names)) uses.push_back(std::move(use));
    }
  EXPECT_GT(files, 300U);
  EXPECT_THAT(uses, testing::IsEmpty());
}

// Planted: what the test looks for is found.
TEST(CatalogueNames, AListOfThemIsFound) {
  const auto found = [](const std::string& line) {
    return uses_in("a.cpp", line, catalogue_names()).size();
  };
  EXPECT_EQ(found(R"(if (fault == "node.power-off") return;)"), 1U);
  EXPECT_EQ(found(R"(if (check.name == "converged"))"), 1U);
  EXPECT_EQ(found(R"(// "node.power-off")"), 0U);
  EXPECT_EQ(found(R"(say("there is also net.isolate");)"), 0U);
}

}  // namespace
}  // namespace ernstfall
