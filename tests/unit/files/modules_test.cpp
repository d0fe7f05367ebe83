// modules_test: dependencies point one way, and are seen in the CMakeLists.txt of a module: it names
// the modules whose headers are included there, and no others. That harness/execution/faults describes and never
// executes means that it does not name ernstfall_process.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <regex>
#include <set>
#include <sstream>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using Uses = std::map<std::string, std::set<std::string>>;  // of a module: which others

constexpr std::string_view kPrefix = "ernstfall_";  // of modules in CMake

struct Modules {
  std::map<fs::path, std::string> names;  // by folder
  Uses named;                             // in CMakeLists.txt
  Uses included;                          // by the files

  // Of a folder in none, as harness/commands/cli, the folder itself.
  std::string of(const fs::path& folder) const {
    for (fs::path above = folder; !above.empty(); above = above.parent_path())
      if (const auto name = names.find(above); name != names.end()) return name->second;
    return folder;
  }
};

// What stands between `begin` and `end`, each time.
std::vector<std::string> all_between(const std::string& text, std::string_view begin, char end) {
  std::vector<std::string> all;
  for (std::size_t at = text.find(begin); at != std::string::npos; at = text.find(begin, at)) {
    at += begin.size();
    all.push_back(text.substr(at, text.find(end, at) - at));
  }
  return all;
}

// What is in harness/foundation/core is everybody's.
void add_use(Uses& uses, const std::string& module, const std::string& other) {
  if (other != module && other != "core") uses[module].insert(other);
}

Modules read_modules() {
  Modules modules;
  std::vector<fs::path> sources;
  for (const char* top : {"harness", "probes", "reports", "lab"})
    for (const auto& entry : fs::recursive_directory_iterator(top)) {
      const std::string ending = entry.path().extension();
      if (ending == ".cpp" || ending == ".h") sources.push_back(entry.path());
      if (entry.path().filename() != "CMakeLists.txt") continue;
      for (const std::string& call :
           all_between(read_file(entry.path()).value(), "ernstfall_module(", ')')) {
        std::istringstream words(call);
        std::string name;
        words >> name;
        modules.names[entry.path().parent_path()] = name;
        for (std::string word; words >> word;)
          if (word.starts_with(kPrefix)) add_use(modules.named, name, word.substr(kPrefix.size()));
      }
    }
  for (const fs::path& source : sources)
    for (const fs::path header : all_between(read_file(source).value(), "\n#include \"", '"'))
      if (header.has_parent_path() && header.parent_path() != "embedded")
        add_use(modules.included, modules.of(source.parent_path()),
                modules.of(header.parent_path()));
  return modules;
}

TEST(Modules, NameWhatTheyInclude) {
  Modules modules = read_modules();
  EXPECT_GT(modules.names.size(), 15U);
  for (const auto& [folder, name] : modules.names)
    EXPECT_EQ(modules.named[name], modules.included[name]) << folder / "CMakeLists.txt";
}

// The shared scripts are open to all, and so are those that the steps of a plan install.
std::vector<std::string> sourced_against_layers(Modules& modules, const fs::path& script,
                                                const std::string& text) {
  const std::string own = modules.of(script.parent_path());
  std::vector<std::string> wrong;
  for (const std::string& rest : all_between(text, "\n. .", '\n')) {
    const fs::path sourced = (script.parent_path() / ("." + rest)).lexically_normal();
    const std::string other = modules.of(sourced.parent_path());
    if (other != own && other != "harness/foundation/node_scripts" && other != "remedies" &&
        !modules.named[own].contains(other))
      wrong.push_back(sourced);
  }
  return wrong;
}

TEST(Modules, ScriptsSourceOnlyWhatLiesBelowThem) {
  Modules modules = read_modules();
  for (const char* planted :
       {"harness/execution/path/new.sh", "harness/foundation/node_scripts/new.sh"})
    EXPECT_THAT(
        sourced_against_layers(modules, planted, "#!/bin/sh\n. ../../execution/facts/host.sh\n"),
        testing::ElementsAre("harness/execution/facts/host.sh"));
  for (const auto& entry : fs::recursive_directory_iterator("harness")) {
    const fs::path& file = entry.path();
    if (file.extension() != ".sh") continue;
    EXPECT_THAT(sourced_against_layers(modules, file, read_file(file).value()), testing::IsEmpty())
        << file;
  }
}

TEST(Modules, TheCommandLineActsOnlyThroughWorkflows) {
  EXPECT_THAT(read_modules().included.at("cli"),
              testing::Each(testing::Not(testing::AnyOf("remote", "process", "http", "inject",
                                                        "run", "suite", "init", "notify"))));
}

// The number of a folder's layer, from the bottom.
std::size_t layer_of(const fs::path& folder) {
  const std::vector<Argv> layers = {
      {"harness/foundation"}, {"harness/input"}, {"harness/execution", "probes", "lab"},
      {"harness/analysis"},   {"reports"},       {"harness/commands"}};
  for (std::size_t layer = 0; layer < layers.size(); ++layer)
    for (const std::string& top : layers[layer])
      if (folder.string().starts_with(top)) return layer;
  ADD_FAILURE() << folder << " is in no layer";
  return 0;
}

Argv uses_of_higher_layers(Modules modules) {
  Argv wrong;
  for (const auto& [folder, name] : modules.names)
    for (const auto& [other_folder, other] : modules.names)
      if (modules.included[name].contains(other) && layer_of(other_folder) > layer_of(folder))
        wrong.push_back(fmt::format("{} uses {}", name, other));
  return wrong;
}

TEST(Modules, UseNoHigherLayer) {
  Modules modules = read_modules();
  EXPECT_THAT(uses_of_higher_layers(modules), testing::IsEmpty());
  modules.included["probes"].insert("verdict");
  EXPECT_THAT(uses_of_higher_layers(modules), testing::Contains("probes uses verdict"));
}

// The headers and types through which a file could reach a node or a server.
Argv ways_to_a_cluster(const std::string& source) {
  static const std::regex kWay(
      R"((facts/read_facts|inject/(executor|world)|remote/remote|http/engine)\.h|)"
      R"(\b(NodeSet|Executor|Remote|make_remote|HttpEngine|World|real_world|curl_easy_init)\b)");
  Argv found;
  for (std::sregex_iterator way(source.begin(), source.end(), kWay), end; way != end; ++way)
    found.push_back(way->str());
  return found;
}

TEST(Modules, AnalysisUsesNeitherSshNorHttp) {
  EXPECT_THAT(ways_to_a_cluster("#include \"harness/execution/facts/read_facts.h\"\n"
                                "void ask(const NodeSet& nodes, HttpEngine& http);"),
              testing::ElementsAre("facts/read_facts.h", "NodeSet", "HttpEngine"));
  for (const auto& entry : fs::recursive_directory_iterator("harness/analysis")) {
    const fs::path& file = entry.path();
    if (file.extension() != ".cpp" && file.extension() != ".h") continue;
    EXPECT_THAT(ways_to_a_cluster(read_file(file).value()), testing::IsEmpty()) << file;
  }
}

TEST(Modules, DependOnEachOtherOneWay) {
  Uses open = read_modules().included;
  // Who needs nobody that is left is taken away, until those remain that need each other.
  const auto needs_nobody = [&open](const auto& module) {
    return std::none_of(module.second.begin(), module.second.end(),
                        [&open](const std::string& other) { return open.contains(other); });
  };
  while (std::erase_if(open, needs_nobody) > 0) {
  }
  EXPECT_THAT(open, testing::IsEmpty());
}

// Or a simulated run would wait in real time. Real connections, programs and signals are not simulated.
TEST(Modules, ReachTimeAndThreadsOnlyThroughCore) {
  for (const char* top : {"harness", "probes", "reports"})
    for (const auto& file : fs::recursive_directory_iterator(top)) {
      const std::string path = file.path();
      if (!file.is_regular_file() ||
          starts_with_any(path, {"harness/foundation/core/", "harness/foundation/process/",
                                 "harness/foundation/remote/", "harness/commands/launch/signals"}))
        continue;
      const std::string text = read_file(path).value();
      for (const char* word :
           {"_clock::now", "std::time(", "std::mutex", "std::condition_variable", "std::thread",
            "std::jthread", "std::this_thread", "std::async", "std::random_device"})
        EXPECT_EQ(text.find(word), std::string::npos) << path << " uses " << word;
    }
}

}  // namespace
}  // namespace ernstfall
