// upload_test: the requests of one upload, and which answers count as its success.
#include "probes/upload.h"

#include <gmock/gmock.h>

namespace ernstfall {
namespace upload_test {
namespace {

HttpResponse answered(int status, std::vector<std::string> headers = {}) {
  HttpResponse response;
  response.status = status;
  response.headers = std::move(headers);
  return response;
}

Upload ten_bytes(UploadWay way) {
  HttpRequest file;
  file.url = "https://cloud.example/dav/folder/a%20b";
  file.user = "probe";
  file.body = "0123456789";
  return {file, way};
}

Outcome outcome_of(const NextStep& step) {
  return std::get<Judgement>(step).outcome;
}

TEST(UploadWayOf, IsWhatTheServiceOffers) {
  // As OpenCloud 6.2 answers.
  EXPECT_EQ(upload_way_of(answered(
                204, {"tus-extension: creation,creation-with-upload,checksum,expiration"})),
            UploadWay::tus_at_once);
  EXPECT_EQ(upload_way_of(answered(204, {"Tus-Extension: expiration, creation"})), UploadWay::tus);
  for (const int status : {200, 404, 405, 501})
    EXPECT_EQ(upload_way_of(answered(status)), UploadWay::put);
  for (const int status : {429, 500, 502}) EXPECT_FALSE(upload_way_of(answered(status))) << status;
}

TEST(UploadByTus, TakesOneRequestIfTheServiceKeepsAllOfIt) {
  Upload upload = ten_bytes(UploadWay::tus_at_once);
  const HttpRequest post = upload.first();
  EXPECT_EQ(post.method + " " + post.url, "POST https://cloud.example/dav/folder/");
  EXPECT_THAT(post.headers,
              testing::IsSupersetOf({"Upload-Length: 10", "Upload-Metadata: filename YSBi"}));
  EXPECT_EQ(outcome_of(upload(answered(201, {"Upload-Offset: 10"}))), Outcome::ok);
}

TEST(UploadByTus, ASuccessWithoutTheFullOffsetIsNone) {
  EXPECT_EQ(outcome_of(ten_bytes(UploadWay::tus_at_once)(answered(201))), Outcome::failed);
  Upload upload = ten_bytes(UploadWay::tus_at_once);
  const NextStep rest = upload(answered(201, {"Upload-Offset: 4", "Location: /data/x"}));
  EXPECT_EQ(std::get<HttpRequest>(rest).body, "456789");
  EXPECT_EQ(outcome_of(Upload(upload)(answered(204, {"Upload-Offset: 9"}))), Outcome::failed);
  EXPECT_EQ(outcome_of(Upload(upload)(answered(204))), Outcome::failed);
  EXPECT_EQ(outcome_of(upload(answered(204, {"Upload-Offset: 10"}))), Outcome::ok);
}

TEST(UploadByTus, TheCredentialsStayWithTheServiceWhateverPlaceItNames) {
  for (const char* place : {"https://other.example/data/x", "http://192.0.2.9:9200/data/x",
                            "//other.example/data/x", "https://cloud.example@other.example/x"}) {
    const NextStep patch =
        ten_bytes(UploadWay::tus)(answered(201, {std::string("Location: ") + place}));
    EXPECT_THAT(std::get<HttpRequest>(patch).url, testing::StartsWith("https://cloud.example/"));
  }
}

}  // namespace
}  // namespace upload_test
}  // namespace ernstfall
