// tool: a program's failures as errors.
#include "harness/foundation/process/tool.h"

#include <unistd.h>

#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {

namespace {

std::string install_command(const std::vector<std::string>& packages) {
  // Where one is root already, there may be no sudo.
  return (::geteuid() == 0 ? "apt install " : "sudo apt install ") + join(packages, " ");
}

}  // namespace

Status need_tools(std::span<const Tool> tools) {
  std::vector<std::string> missing;
  std::vector<std::string> packages;
  for (const Tool& tool : tools) {
    std::error_code ec;
    if (tool.name.starts_with('/') ? std::filesystem::exists(tool.name, ec)
                                   : !find_program_file(tool.name).empty())
      continue;
    missing.emplace_back(tool.name);
    const std::string package(tool.package);
    add_once(packages, package);
  }
  if (missing.empty()) return {};
  return fail(Errc::unsupported, "this machine has no {}; first: {}", join(missing, ", "),
              install_command(packages));
}

Result<ProcessResult> run_tool(const Argv& argv,
                               const std::vector<std::pair<std::string, std::string>>& secrets,
                               std::string_view package, Deadline deadline,
                               const std::stop_token& stop) {
  ProcessSpec spec;
  spec.argv = argv;
  spec.extra_env = secrets;
  spec.extra_env.emplace_back("LC_ALL", "C");  // its words are read
  spec.max_output_bytes = 64U << 10U;
  auto result = run_process(spec, deadline, stop);
  if (result) return result;
  const std::string& what = result.error().what;
  switch (result.error().code) {
    case Errc::io:
      return fail(Errc::io, "{}: {}; first: {}", argv.front(), what,
                  install_command({std::string(package)}));
    case Errc::timeout:
      return fail(Errc::timeout, "does not answer: {} was {}", argv.front(), what);
    default:
      return fail(result.error().code, "{}: {}", argv.front(), what);
  }
}

tl::unexpected<Error> tool_failure(const ProcessResult& result,
                                   std::initializer_list<KnownFailure> known) {
  for (const KnownFailure& failure : known)
    if (result.err.find(failure.text) != std::string::npos)
      return fail(failure.code, "{} ({})", failure.meaning, elide(result.summary(), 160));
  return fail(Errc::protocol, "{}", elide(result.summary(), 160));
}

}  // namespace ernstfall
