// sqlite: an SQLite file, accessed by statements and rows.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "harness/foundation/core/result.h"

struct sqlite3;

namespace ernstfall {

// NULL, or a value. Text is UTF-8.
using SqlValue = std::variant<std::monostate, std::int64_t, double, std::string>;

class SqlRow {
 public:
  explicit SqlRow(std::vector<SqlValue> values) : values_(std::move(values)) {}

  // By column index. Wrong type or NULL: nullopt, 0 or "".
  std::optional<double> number(std::size_t column) const;
  std::int64_t integer(std::size_t column) const;
  std::string text(std::size_t column) const;

 private:
  std::vector<SqlValue> values_;
};

inline SqlValue sql_value(const std::optional<double>& value) {
  return value ? SqlValue(*value) : SqlValue();
}

class SqliteFile {
 public:
  // Created if missing. ":memory:": no file, lost with the object.
  static Result<SqliteFile> open(const std::filesystem::path& path);

  // Runs one statement, binding `values`. Errc::corrupt: the file is damaged or not SQLite. Waits
  // if another process is writing.
  Result<std::vector<SqlRow>> run(std::string_view statement, std::vector<SqlValue> values = {});

 private:
  struct Close {
    void operator()(sqlite3* file) const;
  };
  explicit SqliteFile(sqlite3* file) : file_(file) {}
  Error error() const;

  std::unique_ptr<sqlite3, Close> file_;
};

}  // namespace ernstfall
