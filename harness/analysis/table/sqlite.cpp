// sqlite: the SQLite C API, called here and nowhere else.
#include "harness/analysis/table/sqlite.h"

#include <sqlite3.h>

#include <chrono>

namespace ernstfall {
namespace {

constexpr std::chrono::milliseconds kWaitForWriter{30'000};

struct Finalize {
  void operator()(sqlite3_stmt* statement) const { ::sqlite3_finalize(statement); }
};

std::string column_text(sqlite3_stmt* statement, int column) {
  const auto* text = reinterpret_cast<const char*>(::sqlite3_column_text(statement, column));
  const int size = ::sqlite3_column_bytes(statement, column);
  return text == nullptr ? std::string() : std::string(text, static_cast<std::size_t>(size));
}

}  // namespace

void SqliteFile::Close::operator()(sqlite3* file) const {
  ::sqlite3_close(file);
}

Error SqliteFile::error() const {
  const int code = ::sqlite3_errcode(file_.get()) & 0xff;
  const bool damaged = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
  const char* name = ::sqlite3_db_filename(file_.get(), "main");
  return {damaged ? Errc::corrupt : Errc::io, ::sqlite3_errmsg(file_.get()),
          name == nullptr ? "" : name};
}

Result<SqliteFile> SqliteFile::open(const std::filesystem::path& path) {
  sqlite3* raw = nullptr;
  const int code = ::sqlite3_open(path.c_str(), &raw);
  SqliteFile file(raw);
  if (raw == nullptr) return fail_at(Errc::io, path.string(), "no memory");
  if (code != SQLITE_OK) return tl::unexpected(file.error());
  ::sqlite3_busy_timeout(raw, static_cast<int>(kWaitForWriter.count()));
  return file;
}

Result<SqliteFile> SqliteFile::copy_of(const std::filesystem::path& path) {
  ERNSTFALL_TRY(SqliteFile copy, open(":memory:"));
  if (std::error_code ec; !std::filesystem::exists(path, ec)) return copy;
  ERNSTFALL_TRY(const SqliteFile file, open(path));
  sqlite3_backup* const backup =
      ::sqlite3_backup_init(copy.file_.get(), "main", file.file_.get(), "main");
  const bool is_whole = backup != nullptr && ::sqlite3_backup_step(backup, -1) == SQLITE_DONE;
  ::sqlite3_backup_finish(backup);
  if (!is_whole) return fail_at(Errc::io, path.string(), "{}", copy.error().what);
  return copy;
}

Result<std::vector<SqlRow>> SqliteFile::run(std::string_view statement, const SqlRow& values) {
  sqlite3_stmt* raw = nullptr;
  if (::sqlite3_prepare_v2(file_.get(), statement.data(), static_cast<int>(statement.size()), &raw,
                           nullptr) != SQLITE_OK)
    return tl::unexpected(error());
  const std::unique_ptr<sqlite3_stmt, Finalize> prepared(raw);
  // Without a destructor SQLite makes no copy: the caller's values outlive the statement.
  for (std::size_t i = 0; i < values.size(); ++i)
    if (::sqlite3_bind_text64(raw, static_cast<int>(i) + 1, values[i].data(), values[i].size(),
                              nullptr, SQLITE_UTF8) != SQLITE_OK)
      return tl::unexpected(error());
  std::vector<SqlRow> rows;
  int step = ::sqlite3_step(raw);
  for (; step == SQLITE_ROW; step = ::sqlite3_step(raw)) {
    SqlRow& row = rows.emplace_back();
    for (int column = 0; column < ::sqlite3_column_count(raw); ++column)
      row.push_back(column_text(raw, column));
  }
  if (step != SQLITE_DONE) return tl::unexpected(error());
  return rows;
}

Status SqliteFile::in_transaction(const std::function<Status()>& change) {
  ERNSTFALL_CHECK(run("BEGIN IMMEDIATE"));
  Status changed = change();
  const auto ended = run(changed ? "COMMIT" : "ROLLBACK");
  if (changed && !ended) return tl::unexpected(ended.error());
  return changed;
}

Status SqliteFile::in_transactions(const std::vector<std::function<Status()>>& changes) {
  std::size_t next = 0;
  const auto some = [&]() -> Status {
    for (const std::size_t end = std::min(next + 100, changes.size()); next < end; ++next)
      ERNSTFALL_CHECK(changes[next]());
    return {};
  };
  while (next < changes.size()) ERNSTFALL_CHECK(in_transaction(some));
  return {};
}

}  // namespace ernstfall
