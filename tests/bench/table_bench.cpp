// table_bench: what kept runs cost `report` and a nightly run, the first time and later.
#include <benchmark/benchmark.h>
#include <sys/resource.h>

#include "harness/analysis/status/status.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/execution/run/run_folder.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_nights.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

// One run a day. They are short, so that their number counts, and not the length of a history.
void write_kept_runs(const std::filesystem::path& runs, int count) {
  for (int day = 0; day < count; ++day) {
    const mocks::SyntheticRun run = mocks::kill_prod(
        {.rate_hz = 1, .attended = day % 2 == 1, .end_s = 150.0 + (day % 7), .day = day});
    const RunReport report = assemble({run.history, run.cluster, run.scenario, 71, false, "", {}});
    const std::filesystem::path folder = runs / fmt::format("run-{:05}", day);
    mocks::write_run_folder(folder, run, report.started_utc);
    if (!write_file_atomic(folder / "result.json", render_json(report))) std::abort();
  }
}

std::string overview_page(const std::filesystem::path& runs) {
  return render(report_of_runs(read_overview({runs}, mocks::nights_catalogue()).value()),
                {Format::html});
}

// What a nightly run does with the runs that it finds.
std::string status_page(const std::filesystem::path& runs) {
  benchmark::DoNotOptimize(unhealed_runs(runs, "homelab"));
  const RunTable past = Memory::open(runs).value().recall("homelab").value();
  const auto rows_of = [](const auto& folders) {
    return rows_of_folders(folders, mocks::nights_catalogue());
  };
  return render(
      status_of({.table = past, .now_utc = past.runs.at(0).started_utc, .rows_of = rows_of}),
      {Format::html});
}

// The time is that of a later look. The memory is the peak of the whole program, so run one case.
void kept_runs(benchmark::State& state, std::string (*page)(const std::filesystem::path&)) {
  const testing_support::TempFolder runs;
  write_kept_runs(runs.path(), static_cast<int>(state.range(0)));
  const SteadyTime begun = steady_now();
  benchmark::DoNotOptimize(page(runs.path()));
  state.counters["first_ms"] = to_ms((steady_now() - begun).count());
  for (auto _ : state) benchmark::DoNotOptimize(page(runs.path()));
  rusage usage{};
  ::getrusage(RUSAGE_SELF, &usage);
  state.counters["peak_MiB"] = static_cast<double>(usage.ru_maxrss) / 1024;
}

void sizes(benchmark::internal::Benchmark* bench) {
  bench->Arg(30)->Arg(365)->Arg(3650)->Iterations(1)->Unit(benchmark::kMillisecond);
}
BENCHMARK_CAPTURE(kept_runs, report, overview_page)->Apply(sizes);
BENCHMARK_CAPTURE(kept_runs, night, status_page)->Apply(sizes);

}  // namespace
}  // namespace ernstfall
