// sqlite: an SQLite file, accessed by statements and rows.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/result.h"

struct sqlite3;

namespace ernstfall {

// Values go in and come out as text, which SQLite converts to a column's type. NULL reads as "".
using SqlRow = std::vector<std::string>;

class SqliteFile {
 public:
  // Created if missing. ":memory:": no file, lost with the object.
  static Result<SqliteFile> open(const std::filesystem::path& path);
  // Lost with the object, and empty if there is no such file.
  static Result<SqliteFile> copy_of(const std::filesystem::path& path);

  // Runs one statement, binding `values`. Errc::corrupt: the file is damaged or not SQLite. Waits
  // if another process is writing.
  Result<std::vector<SqlRow>> run(std::string_view statement, const SqlRow& values = {});
  // Makes all of `change`, or nothing.
  Status in_transaction(const std::function<Status()>& change);
  // Commits a hundred at a time, so that others need not wait long and a stop loses little.
  Status in_transactions(const std::vector<std::function<Status()>>& changes);

 private:
  struct Close {
    void operator()(sqlite3* file) const;
  };
  explicit SqliteFile(sqlite3* file) : file_(file) {}
  Error error() const;

  std::unique_ptr<sqlite3, Close> file_;
};

}  // namespace ernstfall
