// notify_test: the exact call of each kind of notifier, and servers that fail, hang and forget.
#include "harness/execution/notify/notify.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <cstdlib>
#include <regex>

#include "harness/execution/notify/encode.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using mocks::HttpServer;
using News = NotifyConfig::Event;
using Fault = HttpServer::Answer::Fault;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kSecret = "t0ken/with+signs";

class NotifyTest : public testing::Test {
 protected:
  NotifyTest() { ::setenv("NOTIFY_TEST_SECRET", kSecret, 1); }

  NotifyConfig to(NotifyConfig::Kind kind, const std::string& path = "") {
    NotifyConfig notify;
    notify.kind = kind;
    notify.url = server_.url(path);
    notify.secret = {SecretRef::Kind::environment, "NOTIFY_TEST_SECRET"};
    notify.timeout = testing_support::kHangLimit;
    return notify;
  }
  static Notice bad() {
    return {News::bad,
            "home",
            "20261123T031205Z-night",
            "Night on home: VIOLATED",
            "kill-prod \"broke\"\nan expectation",
            1,
            41'200.0};
  }
  HttpServer::Received sent(const NotifyConfig& notify, const Notice& notice) {
    const Status told = tell(notify, notice, {}, {});
    EXPECT_TRUE(told) << to_string(told.error());
    const auto all = server_.received();
    return all.empty() ? HttpServer::Received() : all.back();
  }

  std::atomic<int> failures_{0};
  HttpServer::Answer answer_;
  HttpServer server_{[this](const HttpServer::Received& request) {
    if (failures_ > 0) {
      --failures_;
      return HttpServer::Answer{503, "later, " + request.target};
    }
    return answer_;
  }};
};

TEST_F(NotifyTest, HealthchecksHearsBeginAndExitStatusOfTheSameNight) {
  const NotifyConfig notify = to(NotifyConfig::Kind::healthchecks, "/ping/{secret}");
  Notice start = bad();
  start.event = News::start;
  const auto begin = sent(notify, start);
  EXPECT_EQ(begin.method, "POST");
  const std::string prefix = "/ping/t0ken%2Fwith%2Bsigns/";
  EXPECT_THAT(begin.target, testing::StartsWith(prefix + "start?rid="));
  const auto end = sent(notify, bad());
  EXPECT_THAT(end.target, testing::StartsWith(prefix + "1?rid="));
  EXPECT_EQ(begin.target.substr(begin.target.find("rid=")),
            end.target.substr(end.target.find("rid=")));
  EXPECT_EQ(end.body, bad().text);
}

TEST_F(NotifyTest, NtfyGetsHeadersInPlainAscii) {
  Notice notice = bad();
  notice.event = News::dirty;
  notice.title = "Nacht auf home: RÜCKSTÄNDE\nX-Evil: yes";
  notice.text = std::string(9000, 'x');
  const auto got = sent(to(NotifyConfig::Kind::ntfy, "/topic"), notice);
  EXPECT_EQ(got.target, "/topic");
  EXPECT_EQ(got.header("priority"), "5");
  EXPECT_EQ(got.header("tags"), "rotating_light");
  EXPECT_EQ(got.header("authorization"), std::string("Bearer ") + kSecret);
  EXPECT_THAT(got.header("title"), testing::StartsWith("=?UTF-8?Q?Nacht=20auf=20home"));
  EXPECT_EQ(got.header("x-evil"), "");
  EXPECT_LE(got.body.size(), 4096U) << "more becomes an attachment";
}

TEST_F(NotifyTest, GotifyGetsJsonAndItsKey) {
  const auto got = sent(to(NotifyConfig::Kind::gotify, "/"), bad());
  EXPECT_EQ(got.method + " " + got.target, "POST /message");
  EXPECT_EQ(got.header("x-gotify-key"), kSecret);
  const Json json = Json::parse(got.body);
  EXPECT_EQ(json["message"], bad().text);
  EXPECT_EQ(json["priority"], 6);
}

TEST_F(NotifyTest, UptimeKumaIsDownForABadNight) {
  const NotifyConfig notify = to(NotifyConfig::Kind::uptime_kuma, "/api/push/{secret}");
  EXPECT_EQ(sent(notify, bad()).target,
            "/api/push/t0ken%2Fwith%2Bsigns?status=down&msg=Night%20on%20home%3A%20VIOLATED&ping="
            "41200");
  Notice good = bad();
  good.event = News::good;
  const auto got = sent(notify, good);
  EXPECT_EQ(got.method, "GET");
  EXPECT_THAT(got.target, HasSubstr("?status=up&"));
}

// Uptime Kuma, server/routers/api-router.js: the push URL that its page shows ends in
// "?status=up&msg=OK&ping="; anything but status=up is down; a ping of more than a day is refused
// with the whole push.
TEST_F(NotifyTest, UptimeKumaIsDownWithItsUrlAsCopied) {
  const NotifyConfig notify =
      to(NotifyConfig::Kind::uptime_kuma, "/api/push/{secret}?status=up&msg=OK&ping=");
  Notice notice = bad();
  notice.outage_ms = 1e12;
  EXPECT_EQ(sent(notify, notice).target,
            "/api/push/t0ken%2Fwith%2Bsigns?status=down&msg=Night%20on%20home%3A%20VIOLATED&ping="
            "86400000");
  notice.outage_ms.reset();
  EXPECT_THAT(sent(notify, notice).target, testing::EndsWith("VIOLATED&ping="));
}

// As people copy them: from a browser, from the example of the other side, with a slash too many.
TEST_F(NotifyTest, AUrlAsCopiedLeadsToTheSamePlace) {
  struct Copied {
    NotifyConfig::Kind kind;
    std::string path;
    std::string target;
  };
  using Kind = NotifyConfig::Kind;
  for (const Copied& copied :
       {// healthchecks, "Slug URLs optionally support auto-provisioning": ?create=1
        Copied{Kind::healthchecks, "/KEY/nights?create=1", "/KEY/nights/1?rid=ID&create=1"},
        Copied{Kind::healthchecks, "/ping/uuid/", "/ping/uuid/1?rid=ID"},
        // Gotify, "Push messages": curl "https://push.example.de/message?token=<apptoken>"
        Copied{Kind::gotify, "/message?token={secret}", "/message?token=t0ken%2Fwith%2Bsigns"},
        Copied{Kind::gotify, "/gotify/#/", "/gotify/message"},
        Copied{Kind::alertmanager, "/#/alerts", "/api/v2/alerts"},
        Copied{Kind::alertmanager, "/am/api/v2/alerts", "/am/api/v2/alerts"},
        Copied{Kind::grafana, "/?orgId=1", "/api/annotations?orgId=1"},
        Copied{Kind::ntfy, "/topic?auth=QmVhcmVy", "/topic?auth=QmVhcmVy"}}) {
    const std::string target = sent(to(copied.kind, copied.path), bad()).target;
    EXPECT_EQ(std::regex_replace(target, std::regex("rid=[0-9a-f-]{36}"), "rid=ID"), copied.target)
        << copied.path;
  }
}

// Without a token of its own it would be refused, or take an empty one for the one in the URL.
TEST_F(NotifyTest, AnEmptySecretIsNotSent) {
  NotifyConfig notify = to(NotifyConfig::Kind::gotify, "/message?token=x");
  notify.secret = {};
  const auto got = sent(notify, bad());
  for (const std::string& header : got.headers)
    EXPECT_THAT(header, Not(testing::StartsWith("X-Gotify-Key"))) << header;
}

// hc-ping.com answers 200 to a uuid that it does not know, and when it is asked too often
// (bdd/runitor#66); an old Uptime Kuma likewise, with "ok": false.
TEST_F(NotifyTest, ANoWithStatus200IsANo) {
  answer_.body = "OK (not found)";
  const NotifyPauses once{std::chrono::milliseconds(1)};
  const NotifyConfig ping = to(NotifyConfig::Kind::healthchecks, "/uuid");
  const Status unknown = tell(ping, bad(), once, {});
  ASSERT_FALSE(unknown);
  EXPECT_THAT(to_string(unknown.error()), HasSubstr("did not take it: OK (not found)"));
  EXPECT_EQ(server_.received().size(), 1U) << "a wrong name stays wrong";
  answer_.body = "OK (rate limited)";
  EXPECT_FALSE(tell(ping, bad(), once, {}));
  EXPECT_EQ(server_.received().size(), 3U) << "later it may be taken";
  answer_.body = R"({"ok":false,"msg":"Monitor not found or not active."})";
  EXPECT_FALSE(tell(to(NotifyConfig::Kind::uptime_kuma, "/api/push/x"), bad(), once, {}));
  answer_.body = "OK";
  EXPECT_TRUE(tell(ping, bad(), once, {}));
}

TEST_F(NotifyTest, ARedirectSaysWhereToWithoutTheRestOfTheUrl) {
  answer_ = {301, "", {}, {"Location: https://ntfy.example/my-secret-topic"}};
  const Status told = tell(to(NotifyConfig::Kind::ntfy, "/my-secret-topic"), bad(), {}, {});
  ASSERT_FALSE(told);
  EXPECT_THAT(to_string(told.error()), HasSubstr("redirects to https://ntfy.example (301)"));
  EXPECT_THAT(to_string(told.error()), Not(HasSubstr("my-secret-topic")));
}

TEST_F(NotifyTest, AGoodNightEndsTheAlertsOfAlertmanager) {
  const NotifyConfig notify = to(NotifyConfig::Kind::alertmanager);
  const auto firing = [this, &notify](News event) {
    Notice notice = bad();
    notice.event = event;
    const auto got = sent(notify, notice);
    EXPECT_EQ(got.target, "/api/v2/alerts");
    std::vector<std::string> severities;
    for (const Json& alert : Json::parse(got.body))
      if (alert["endsAt"] > alert["startsAt"]) severities.push_back(alert["labels"]["severity"]);
    return severities;
  };
  EXPECT_THAT(firing(News::dirty), testing::ElementsAre("critical"));
  EXPECT_THAT(firing(News::bad), testing::ElementsAre("warning"));
  EXPECT_THAT(firing(News::good), testing::IsEmpty());
}

TEST_F(NotifyTest, ASilenceIsAboutTheClusterAndEndsByItself) {
  NotifyConfig notify = to(NotifyConfig::Kind::silence);
  Notice notice = bad();
  notice.event = News::run;
  notice.hosts = {"prod", "192.0.2.11", "cloud.example.org"};
  notice.until = std::chrono::system_clock::now() + std::chrono::minutes(5);
  const auto got = sent(notify, notice);
  EXPECT_EQ(got.method + " " + got.target, "POST /api/v2/silences");
  const Json silence = Json::parse(got.body);
  EXPECT_EQ(silence["endsAt"], format_utc(notice.until));
  ASSERT_EQ(silence["matchers"].size(), 1U);
  EXPECT_EQ(silence["matchers"][0]["name"], "instance");
  const std::regex instances(silence["matchers"][0]["value"].get<std::string>());
  for (const char* ours : {"prod", "192.0.2.11:9100", "https://cloud.example.org/status.php"})
    EXPECT_TRUE(std::regex_match(ours, instances)) << ours;
  for (const char* other : {"prod2:9100", "192.0.2.110:9100", "192a0b2c11", ""})
    EXPECT_FALSE(std::regex_match(other, instances)) << other;

  notify.match = {{"job", "drbd"}};
  EXPECT_EQ(Json::parse(sent(notify, notice).body)["matchers"][0]["value"], "drbd");
}

TEST_F(NotifyTest, GrafanaMarksTheWholeNight) {
  Notice notice = bad();
  notice.from = std::chrono::system_clock::time_point(std::chrono::seconds(1'800'000'000));
  notice.until = notice.from + std::chrono::hours(1);
  const auto got = sent(to(NotifyConfig::Kind::grafana), notice);
  EXPECT_EQ(got.target, "/api/annotations");
  EXPECT_EQ(got.header("authorization"), std::string("Bearer ") + kSecret);
  const Json mark = Json::parse(got.body);
  EXPECT_EQ(mark["time"], 1'800'000'000'000);
  EXPECT_EQ(mark["timeEnd"], 1'800'003'600'000);
  EXPECT_EQ(mark["tags"], Json({"ernstfall", "home", "bad"}));
}

TEST_F(NotifyTest, AnyUrlIsCalledAsWritten) {
  NotifyConfig notify = to(NotifyConfig::Kind::url, "/hook?who={cluster}&key={secret}");
  notify.method = "PUT";
  notify.headers = {{"X-Event", "{event}"}};
  notify.body = R"({"text": "{title}: {text}", "other": {"no-place": 1}})";
  const auto got = sent(notify, bad());
  EXPECT_EQ(got.method + " " + got.target, "PUT /hook?who=home&key=t0ken%2Fwith%2Bsigns");
  EXPECT_EQ(got.header("x-event"), "bad");
  EXPECT_EQ(Json::parse(got.body)["text"], bad().title + ": " + bad().text);
}

TEST_F(NotifyTest, ACommandGetsTheTextAndNoSecret) {
  const testing_support::TempFolder folder;
  NotifyConfig notify;
  notify.kind = NotifyConfig::Kind::command;
  const std::string file = (folder.path() / "heard").string();
  notify.command = {"sh", "-c", "{ echo \"$1\"; cat; } > " + file, "sh", "{event} {title}"};
  const Status told = tell(notify, bad(), {}, {});
  ASSERT_TRUE(told) << to_string(told.error());
  EXPECT_EQ(*read_file(file), "bad Night on home: VIOLATED\n" + bad().text);
  notify.command = {"sh", "-c", "echo no >&2; exit 3"};
  EXPECT_THAT(to_string(tell(notify, bad(), {}, {}).error()), HasSubstr("exit 3"));
}

TEST_F(NotifyTest, AppriseAndMailGetTheTextOnStdin) {
  NotifyConfig notify;
  notify.kind = NotifyConfig::Kind::apprise;
  notify.config_file = "/etc/apprise.yml";
  const auto apprise = call_for(notify, bad(), {}, {});
  ASSERT_TRUE(apprise && apprise->command);
  EXPECT_THAT(apprise->command->argv,
              testing::ElementsAre("apprise", "-t", bad().title, "--config", "/etc/apprise.yml"));
  EXPECT_EQ(apprise->command->stdin_text, bad().text);

  notify.kind = NotifyConfig::Kind::mail;
  notify.to = "owner@example.org";
  const auto mail = call_for(notify, bad(), {}, {});
  if (!mail) {  // a machine without a mail system, as most are
    EXPECT_EQ(mail.error().code, Errc::unsupported);
    EXPECT_THAT(mail.error().what, HasSubstr("msmtp-mta"));
  } else if (mail->command->argv.back() == "-t") {
    EXPECT_THAT(mail->command->stdin_text,
                testing::AllOf(testing::StartsWith("To: owner@example.org\nSubject: Night on home"),
                               testing::EndsWith("\n\n" + bad().text)));
  } else {
    EXPECT_EQ(mail->command->argv.back(), "owner@example.org");
    EXPECT_EQ(mail->command->stdin_text, bad().text);
  }
}

TEST_F(NotifyTest, ARecipientThatIsNotReadyIsRetried) {
  failures_ = 2;
  const NotifyPauses pauses(3, std::chrono::milliseconds(1));
  EXPECT_TRUE(tell(to(NotifyConfig::Kind::ntfy, "/topic"), bad(), pauses, {}));
  EXPECT_EQ(server_.received().size(), 3U);
}

TEST_F(NotifyTest, ARefusingRecipientIsNotRetried) {
  answer_.status = 401;
  const NotifyPauses pauses(3, std::chrono::milliseconds(1));
  const Status told = tell(to(NotifyConfig::Kind::ntfy, "/topic"), bad(), pauses, {});
  ASSERT_FALSE(told);
  EXPECT_EQ(told.error().code, Errc::auth);
  EXPECT_EQ(server_.received().size(), 1U);
}

TEST_F(NotifyTest, AHungRecipientDelaysNoOther) {
  for (const Fault fault : {Fault::hang, Fault::reset, Fault::garbage, Fault::cut}) {
    answer_.fault = fault;
    answer_.body = "half of this";
    NotifyConfig notify = to(NotifyConfig::Kind::ntfy, "/topic");
    notify.timeout = std::chrono::milliseconds(300);
    const auto begin = std::chrono::steady_clock::now();
    EXPECT_FALSE(tell(notify, bad(), {std::chrono::milliseconds(1)}, {}));
    EXPECT_LT(std::chrono::steady_clock::now() - begin, std::chrono::seconds(20));
  }
}

TEST_F(NotifyTest, NoErrorHoldsTheSecret) {
  failures_ = 100;  // the answer repeats the URL
  const NotifyConfig push = to(NotifyConfig::Kind::uptime_kuma, "/api/push/{secret}");
  const Status refused = tell(push, bad(), {}, {});
  ASSERT_FALSE(refused);
  EXPECT_THAT(to_string(refused.error()), HasSubstr("later, /api/push/***"));
  NotifyConfig nobody = push;
  nobody.url = "http://127.0.0.1:1/{secret}";
  const Status silent = tell(nobody, bad(), {}, {});
  ASSERT_FALSE(silent);
  EXPECT_THAT(to_string(silent.error()), Not(HasSubstr("t0ken")));
}

TEST(NotifyNames, NotifiersOfOneKindAreNumbered) {
  std::vector<NotifyConfig> notify(3);
  notify[0].kind = notify[2].kind = NotifyConfig::Kind::ntfy;
  EXPECT_THAT(notifier_names(notify), testing::ElementsAre("ntfy", "url", "ntfy-2"));
}

TEST(NotifyEncode, ValuesAreNoTemplates) {
  EXPECT_EQ(fill("{a}{b} {c {", {{"a", "{b}"}, {"b", "x"}}, encode_nothing), "{b}x {c {");
}

}  // namespace
}  // namespace ernstfall
