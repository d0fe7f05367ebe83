// knock_test: what a port gives away without a login, and how long SSH waits for a mute one.
#include "harness/foundation/remote/knock.h"

#include <gmock/gmock.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <future>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "harness/foundation/remote/remote.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

class Knock : public ::testing::Test {
 protected:
  void SetUp() override {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    ASSERT_EQ(::bind(socket_.get(), reinterpret_cast<sockaddr*>(&address), size), 0);
    ASSERT_EQ(::getsockname(socket_.get(), reinterpret_cast<sockaddr*>(&address), &size), 0);
    port_ = ntohs(address.sin_port);
  }
  SignOfLife knock(Deadline deadline) const { return knock_at("127.0.0.1", port_, deadline, {}); }
  bool has_caller() const {
    pollfd entry{socket_.get(), POLLIN, 0};
    return ::poll(&entry, 1, testing_support::soon().remaining_ms()) == 1;
  }

  Fd socket_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  int port_ = 0;
};

TEST_F(Knock, TellsAKernelFromSilence) {
  EXPECT_EQ(knock(testing_support::soon()), SignOfLife::port) << "refused";
  ASSERT_EQ(::listen(socket_.get(), 0), 0);
  EXPECT_EQ(knock(Deadline::after(Millis(200))), SignOfLife::port) << "accepted";
  ASSERT_TRUE(has_caller());
  EXPECT_EQ(knock(Deadline::after(Millis(200))), SignOfLife::none)
      << "a full backlog drops packets";
}

TEST_F(Knock, HearsAGreeting) {
  ASSERT_EQ(::listen(socket_.get(), 1), 0);
  auto sign = std::async(std::launch::async, [this] { return knock(testing_support::soon()); });
  ASSERT_TRUE(has_caller());
  const Fd caller(::accept4(socket_.get(), nullptr, nullptr, SOCK_CLOEXEC));
  ASSERT_EQ(::send(caller.get(), "SSH-", 4, MSG_NOSIGNAL), 4);
  EXPECT_EQ(sign.get(), SignOfLife::greeting);
}

TEST_F(Knock, ALoginWaitsLongerWithATimeScale) {
  ASSERT_EQ(::listen(socket_.get(), 1), 0);
  const testing_support::TempFolder folder;
  SshAccess access;
  access.transport = Transport::libssh2;
  access.host = "127.0.0.1";
  access.port = port_;
  access.identity_file = folder.path() / "key";
  access.connect_timeout = Millis(50);
  ProcessSpec keygen;
  keygen.argv = {"ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", access.identity_file};
  ASSERT_TRUE(run_process(keygen, testing_support::soon(), {}));
  const auto remote = make_remote("prod", access, 4);
  ASSERT_TRUE(remote) << to_string(remote.error());
  const auto said = exec_ok(**remote, {"true"}, testing_support::soon(), {});
  ASSERT_FALSE(said);
  EXPECT_THAT(said.error().what, ::testing::HasSubstr("within 200 ms"));
}

}  // namespace
}  // namespace ernstfall
