// inventory: what users can see on the copy, before and after a change of version.
#pragma once

#include <set>

#include "harness/execution/rehearsal/trial/trial.h"

namespace ernstfall::trial {

struct Counts {
  std::uint64_t users = 0;
  std::uint64_t spaces = 0;
  std::uint64_t files = 0;
  std::uint64_t bytes = 0;
  std::uint64_t read = 0;     // files whose content is compared
  std::uint64_t missing = 0;  // files and folders
  std::uint64_t changed = 0;
  std::uint64_t damaged_spaces = 0;
  std::uint64_t lost_access = 0;  // a user's to a space or share, or a space's member
  Argv names;                     // only if the owner asked for them

  nlohmann::json numbers() const;
  Text found() const;
  Result<Text> judge() const;  // Errc::corrupt: something is lost
};

class Inventory {
 public:
  explicit Inventory(const Site& site) : site_(site) {}
  Result<Counts> take();
  Result<Counts> compare() const;

 private:
  struct Space {
    std::string path;
    std::string login;  // its number on the standby; the test user's is 0
    std::string owner;
  };
  // A list of OpenCloud's Graph API, as one user got it.
  struct Access {
    std::string path;
    std::string login;
    std::set<std::string> ids;
  };

  Result<Argv> call(const Argv& words) const;
  Result<nlohmann::json> list(const std::string& login, const std::string& path) const;
  Result<nlohmann::json> remember(const std::string& login, const std::string& path);
  Result<std::string> log_in(const std::string& user);
  Status add_all_users();
  Status add_user(const std::string& user);
  Result<Counts> count_files() const;

  const Site& site_;
  Argv users_;  // with a token
  std::vector<Space> spaces_;
  std::vector<Access> access_;
};

}  // namespace ernstfall::trial
