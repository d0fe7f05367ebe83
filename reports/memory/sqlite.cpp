// sqlite: the SQLite C API, called here and nowhere else.
#include "reports/memory/sqlite.h"

#include <sqlite3.h>

#include <chrono>

namespace ernstfall {
namespace {

constexpr std::chrono::milliseconds kWaitForWriter{30'000};

struct Finalize {
  void operator()(sqlite3_stmt* statement) const { ::sqlite3_finalize(statement); }
};

int bind_value(sqlite3_stmt* statement, int place, const SqlValue& value) {
  if (const auto* integer = std::get_if<std::int64_t>(&value))
    return ::sqlite3_bind_int64(statement, place, *integer);
  if (const auto* number = std::get_if<double>(&value))
    return ::sqlite3_bind_double(statement, place, *number);
  if (const auto* text = std::get_if<std::string>(&value))
    // SQLITE_STATIC: the caller's values outlive the statement.
    return ::sqlite3_bind_text64(statement, place, text->data(), text->size(), nullptr,
                                 SQLITE_UTF8);
  return ::sqlite3_bind_null(statement, place);
}

SqlValue value_at(sqlite3_stmt* statement, int column) {
  switch (::sqlite3_column_type(statement, column)) {
    case SQLITE_INTEGER:
      return std::int64_t{::sqlite3_column_int64(statement, column)};
    case SQLITE_FLOAT:
      return ::sqlite3_column_double(statement, column);
    case SQLITE_NULL:
      return {};
    default:
      break;
  }
  const auto* text = reinterpret_cast<const char*>(::sqlite3_column_text(statement, column));
  const int size = ::sqlite3_column_bytes(statement, column);
  return text == nullptr ? std::string() : std::string(text, static_cast<std::size_t>(size));
}

}  // namespace

std::optional<double> SqlRow::number(std::size_t column) const {
  if (const auto* number = std::get_if<double>(&values_.at(column))) return *number;
  if (const auto* integer = std::get_if<std::int64_t>(&values_.at(column)))
    return static_cast<double>(*integer);
  return std::nullopt;
}

std::int64_t SqlRow::integer(std::size_t column) const {
  const auto* integer = std::get_if<std::int64_t>(&values_.at(column));
  return integer == nullptr ? 0 : *integer;
}

std::string SqlRow::text(std::size_t column) const {
  const auto* text = std::get_if<std::string>(&values_.at(column));
  return text == nullptr ? std::string() : *text;
}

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

Result<std::vector<SqlRow>> SqliteFile::run(std::string_view statement,
                                            std::vector<SqlValue> values) {
  sqlite3_stmt* raw = nullptr;
  if (::sqlite3_prepare_v2(file_.get(), statement.data(), static_cast<int>(statement.size()), &raw,
                           nullptr) != SQLITE_OK)
    return tl::unexpected(error());
  const std::unique_ptr<sqlite3_stmt, Finalize> prepared(raw);
  for (std::size_t i = 0; i < values.size(); ++i)
    if (bind_value(raw, static_cast<int>(i) + 1, values[i]) != SQLITE_OK)
      return tl::unexpected(error());
  std::vector<SqlRow> rows;
  int step = ::sqlite3_step(raw);
  for (; step == SQLITE_ROW; step = ::sqlite3_step(raw)) {
    std::vector<SqlValue> row;
    for (int column = 0; column < ::sqlite3_column_count(raw); ++column)
      row.push_back(value_at(raw, column));
    rows.emplace_back(std::move(row));
  }
  if (step != SQLITE_DONE) return tl::unexpected(error());
  return rows;
}

}  // namespace ernstfall
