// service_trash_test: what a run deletes is gone from the service's trash, and nothing else is.
#include "probes/service_trash.h"

#include <gmock/gmock.h>

#include "probes/service_folder.h"
#include "probes/service_request.h"
#include "tests/mocks/fake_webdav.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/properties.h"

namespace ernstfall {
namespace {

using mocks::FakeWebdav;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::UnorderedElementsAre;
using Trash = FakeWebdav::Trash;

class ServiceTrash : public testing::Test {
 protected:
  ServiceTrash() {
    ::setenv("TRASH_TEST_SECRET", FakeWebdav::kPassword, 1);
    service_.url = cloud_.url();
    service_.user = FakeWebdav::kUser;
    service_.password = {SecretRef::Kind::environment, "TRASH_TEST_SECRET"};
  }
  static Deadline soon() { return Deadline::after(std::chrono::seconds(20)); }
  void one_run(const std::string& run_id) {
    ASSERT_TRUE(make_service_folder(*http_, service_, run_id, {soon()}, {}));
    const Status removed = remove_service_folder(*http_, service_, run_id, soon(), {});
    ASSERT_TRUE(removed) << to_string(removed.error());
    EXPECT_FALSE(cloud_.has_folder(run_folder(run_id)));
  }

  FakeWebdav cloud_;
  ServiceConfig service_;
  std::unique_ptr<HttpEngine> http_ = *HttpEngine::start(RunClock());
};

// OpenCloud's reva, ocdav/trashbin.go: DELETE moves a folder to /dav/trash-bin/USER/KEY, where only a
// DELETE of that key frees its space; without a key it empties the whole trash. Nextcloud,
// apps/files_trashbin: the same below /dav/trashbin/USER/trash.
TEST_F(ServiceTrash, NothingOfARunStaysInItAndEverythingElseDoes) {
  for (const Trash trash : {Trash::opencloud, Trash::nextcloud}) {
    cloud_.set_trash(trash);
    const std::string letters = cloud_.throw_away("letters");
    cloud_.throw_away("ernstfall-2");
    one_run("1");
    EXPECT_THAT(cloud_.trash(), UnorderedElementsAre("letters", "ernstfall-2")) << letters;
    one_run("2");
    EXPECT_THAT(cloud_.trash(), ElementsAre("letters")) << "also what an earlier try left there";
    ASSERT_TRUE(remove_service_folder(*http_, service_, "3", soon(), {})) << "it was never there";
    EXPECT_THAT(cloud_.trash(), ElementsAre("letters"));
  }
}

TEST_F(ServiceTrash, AServiceWithoutOneIsLeftAlone) {
  cloud_.set_trash(Trash::none);
  one_run("1");
  service_.files_path = "/files";
  EXPECT_THAT(trash_paths(service_), IsEmpty());
}

// Planted defect: a trash that keeps what it says it has deleted would be asked for ever.
TEST_F(ServiceTrash, TroubleIsAskedAgainUntilTheDeadline) {
  const std::string key = cloud_.throw_away("ernstfall-1");
  cloud_.set_gateway(503);
  const Status removed = purge_from_trash(
      *http_, service_, "ernstfall-1", {Deadline::after(testing_support::kAFewRoundTrips)}, {}, {});
  ASSERT_FALSE(removed);
  EXPECT_THAT(to_string(removed.error()),
              HasSubstr("looking into the trash does not work (HTTP 503"));
  cloud_.set_gateway(0);
  EXPECT_THAT(cloud_.trash(), ElementsAre("ernstfall-1")) << key;
}

TEST_F(ServiceTrash, IsFoundBesideTheFiles) {
  service_.user = "a b";
  for (const auto& [files, paths] : std::vector<std::pair<std::string, std::vector<std::string>>>{
           {"", {"/remote.php/dav/trash-bin/a%20b", "/remote.php/dav/trashbin/a%20b/trash"}},
           {"/remote.php/dav/files/x/Tests",
            {"/remote.php/dav/trash-bin/x", "/remote.php/dav/trashbin/x/trash"}},
           {"/remote.php/webdav",
            {"/remote.php/dav/trash-bin/a%20b", "/remote.php/dav/trashbin/a%20b/trash"}},
           {"/dav/spaces/1$2%21/deep", {"/dav/spaces/trash-bin/1$2%21"}}}) {
    service_.files_path = files;
    EXPECT_EQ(trash_paths(service_), paths) << files;
  }
}

std::string escaped(const std::string& text) {
  std::string out;
  for (const char c : text) out += c == '&' ? "&amp;" : c == '<' ? "&lt;" : std::string(1, c);
  return out;
}

// RFC 4918, 13 and 14: any prefix for a namespace, white space between elements, a href that is a path
// or a URL, percent-encoded more than it has to be.
TEST(TrashListing, EveryItemOfTheNameIsFoundAndNeverTheTrashItself) {
  EXPECT_TRUE(testing_support::holds(400, [&] {
    const std::string name = "ernstfall-" + testing_support::text_from("0123456789TZ-", 20, 1);
    const std::string dav = testing_support::any_of<std::string>({"d:", "D:", "", "lp1:"});
    const std::string property = testing_support::any_of<std::string>(
        {"oc:trashbin-original-filename", "nc:trashbin-filename", "x1:trashbin-original-filename"});
    const std::string root = testing_support::any_of<std::string>(
        {"/remote.php/dav/trash-bin/admin", "https://c.example/dav/spaces/trash-bin/1$2"});
    const std::string space = testing_support::text_from(" \n\t", 3);
    const auto item = [&](const std::string& href, const std::string& was) {
      return fmt::format(
          "{2}<{0}response>{2}<{0}href>{1}</{0}href><{0}propstat><{0}prop><{3}>{4}</{3}>"
          "</{0}prop></{0}propstat></{0}response>",
          dav, escaped(href), space, property, escaped(was));
    };
    std::vector<std::string> keys;
    std::string xml = fmt::format("<{}multistatus>", dav) + item(root + "/", "");
    for (std::size_t items = testing_support::number_in(0, 6); items > 0; --items) {
      const std::string key = testing_support::text_from("abcdef0123456789-:&$ ", 20, 1) + "k";
      std::string href = root + "/";
      for (const char c : key)
        href += c == ' ' || testing_support::chance(0.2)
                    ? fmt::format("%{:02x}", static_cast<unsigned>(c))
                    : std::string(1, c);
      const bool ours = testing_support::chance(0.5);
      xml += item(href + (testing_support::chance(0.5) ? "/" : ""),
                  ours ? name : name.substr(1) + "<&x");
      if (ours) keys.push_back(key);
    }
    for (const char* trap : {"/..", "/.", "/%2e%2e", "/a%2Fb", "/%", "/%zz"})
      if (testing_support::chance(0.3)) xml += item(root + trap, name);
    xml += space + fmt::format("</{}multistatus>", dav);
    RC_ASSERT(find_in_trash(xml, name) == keys);
    // What is broken may be read in part: never more than a name of one part.
    for (const std::string& key : find_in_trash(testing_support::damaged(xml), name))
      RC_ASSERT(!key.empty() && key != "." && key != ".." && key.find('/') == std::string::npos);
  }));
}

}  // namespace
}  // namespace ernstfall
