// parser_properties_test: what known_hosts files and `ssh -G` may hold, in any mixture.
#include <openssl/evp.h>

#include <fstream>

#include "harness/foundation/remote/known_hosts.h"
#include "harness/foundation/remote/ssh_config.h"
#include "tests/mocks/properties.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using testing_support::a_word;
using testing_support::TempFolder;
using testing_support::text_of;

// As SSH sends it.
std::string ed25519_key(char fill) {
  return std::string("\0\0\0\x0bssh-ed25519\0\0\0\x20", 19) + std::string(32, fill);
}

std::string line_of(const std::string& names, const std::string& key) {
  std::string text(4 * ((key.size() + 2) / 3) + 1, '\0');
  text.resize(static_cast<std::size_t>(::EVP_EncodeBlock(
      reinterpret_cast<unsigned char*>(text.data()),
      reinterpret_cast<const unsigned char*>(key.data()), static_cast<int>(key.size()))));
  return names + " ssh-ed25519 " + text + "\n";
}

// Any part of a name may be "*", any character "?".
std::string pattern_for(const std::string& host) {
  std::string pattern;
  for (const char c : host) switch (*rc::gen::inRange(0, 6)) {
      case 0:
        pattern += '?';
        break;
      case 1:
        pattern += '*';
        break;
      case 2:
        pattern += std::string("*") + c;
        break;
      default:
        pattern += c;
    }
  return pattern;
}

RC_GTEST_PROP(KnownHostsNames, MeanWhomTheyFitUnlessTheyExcludeHim, ()) {
  const std::string host = *a_word();
  std::vector<std::string> names = *rc::gen::container<std::vector<std::string>>(a_word());
  const std::string own = pattern_for(host);
  names.insert(names.begin() + *rc::gen::inRange<long>(0, static_cast<long>(names.size()) + 1),
               own);
  RC_ASSERT(names_host(join(names, ","), host));
  names.insert(names.begin() + *rc::gen::inRange<long>(0, static_cast<long>(names.size()) + 1),
               "!" + pattern_for(host));
  RC_ASSERT(!names_host(join(names, ","), host));
}

// Only a whole line for this host makes a key good, and no line makes a revoked one good.
RC_GTEST_PROP(KnownHostsText, IsReadAroundWhateverElseStandsInTheFile, ()) {
  const std::string key = ed25519_key('k');
  const auto others =
      text_of({"\n" + line_of("borg", key), "\n" + line_of("!atlas,*", key), "# atlas ", "atlas ",
               "ssh-ed25519 ", "@cert-authority ", "|1|", "\n", "\t"});
  const std::string before = *others + "\n";
  const std::string after = "\n" + *others;
  const TempFolder folder;
  const std::string file = (folder.path() / "known_hosts").string();
  const auto is_good = [&](const std::string& text) {
    std::ofstream(file) << text;
    return KnownHosts({file}, "atlas", 22).check(key).has_value();
  };
  // The pieces may make up a line for it by themselves, good or bad.
  RC_PRE((before + after).find("atlas ssh-ed25519") == std::string::npos);
  RC_ASSERT(!is_good(before + after));
  RC_ASSERT(is_good(before + line_of("atlas", key) + after));
  RC_ASSERT(!is_good(before + line_of("atlas", ed25519_key('o')) + after));
  RC_ASSERT(!is_good(before + line_of("atlas", key) + line_of("@revoked *", key) + after));
}

RC_GTEST_PROP(SshConfigText, GivesEachKeyItsValuesInTheirOrder, ()) {
  const auto pairs = *rc::gen::container<std::vector<std::pair<std::string, std::string>>>(
      rc::gen::pair(rc::gen::element<std::string>("identityfile", "user", "port"), a_word()));
  std::string answer = *rc::gen::element<std::string>("", "\n", "alone\n");
  for (const auto& [key, value] : pairs) answer += key + " " + value + "\n";
  const SshConfig config(answer);
  for (const char* key : {"identityfile", "user", "port", "alone"}) {
    std::vector<std::string> expected;
    for (const auto& [name, value] : pairs)
      if (name == key) expected.push_back(value);
    RC_ASSERT(config.values(key) == expected);
    RC_ASSERT(config.value(key) ==
              (expected.empty() || expected.front() == "none" ? "" : expected.front()));
  }
}

}  // namespace
}  // namespace ernstfall
