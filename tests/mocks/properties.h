// properties: RapidCheck for tests of what parses: values that it makes up, and the smallest that fails.
//
//   RC_GTEST_PROP(Suite, Name, ()) {
//     const std::string text = *text_of({"exists", " ", "\n", "role:"});
//     RC_ASSERT(parse(text).size() <= text.size());
//   }
#pragma once

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

namespace ernstfall::testing_support {

// Pieces that mean something to the parser, and bytes that need not, in any order.
inline rc::Gen<std::string> text_of(const std::vector<std::string>& pieces) {
  const auto piece = rc::gen::oneOf(rc::gen::elementOf(pieces),
                                    rc::gen::container<std::string>(1, rc::gen::nonZero<char>()));
  return rc::gen::map(rc::gen::container<std::vector<std::string>>(piece),
                      [](const std::vector<std::string>& parts) {
                        std::string text;
                        for (const std::string& part : parts) text += part;
                        return text;
                      });
}

// Letters, digits and dashes: what names, keys and tags are made of.
inline rc::Gen<std::string> a_word() {
  return rc::gen::nonEmpty(rc::gen::container<std::string>(
      rc::gen::elementOf(std::string("abcdefghijklmnopqrstuvwxyz0123456789-"))));
}

// A property inside a test that has set something up, tried at least `cases` times.
template <typename Property>
::testing::AssertionResult holds(int cases, Property property) {
  rc::detail::TestParams params = rc::detail::configuration().testParams;
  params.maxSuccess = std::max(params.maxSuccess, cases);
  const auto result =
      rc::detail::checkTestable(std::move(property), rc::detail::TestMetadata(), params);
  if (result.template is<rc::detail::SuccessResult>()) return ::testing::AssertionSuccess();
  std::ostringstream said;
  rc::detail::printResultMessage(result, said);
  return ::testing::AssertionFailure() << said.str();
}

// These pick a value at once, inside a property.
inline std::size_t number_in(std::size_t least, std::size_t most) {
  return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(least, most + 1));
}
inline bool chance(double share) {
  return static_cast<double>(number_in(0, 99)) < share * 100;
}
template <typename T>
T any_of(const std::vector<T>& all) {
  return *rc::gen::elementOf(all);
}
inline std::string text_from(const std::string& alphabet, std::size_t most, std::size_t least = 0) {
  return *rc::gen::container<std::string>(number_in(least, most), rc::gen::elementOf(alphabet));
}
// After what happens to answers: cut off, bytes lost, doubled or changed.
inline std::string damaged(std::string text) {
  for (std::size_t times = number_in(1, 3); times > 0 && !text.empty(); --times) {
    const std::size_t at = number_in(0, text.size() - 1);
    const std::string part = text.substr(at, number_in(1, 12));
    const std::string byte(1, static_cast<char>(number_in(0, 255)));
    const auto instead = any_of<std::string>({"", part + part, byte + part.substr(1)});
    text = chance(0.25) ? text.substr(0, at) : text.replace(at, part.size(), instead);
  }
  return text;
}

// The same text as it may come in from a pipe or socket: cut anywhere, also into nothing.
inline std::vector<std::string> cut_anywhere(const std::string& text) {
  const auto place =
      rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::size_t>(0, text.size() + 1));
  std::vector<std::size_t> places = *rc::gen::container<std::vector<std::size_t>>(place);
  places.push_back(text.size());
  std::sort(places.begin(), places.end());
  std::vector<std::string> pieces;
  std::size_t begin = 0;
  for (const std::size_t end : places) {
    pieces.push_back(text.substr(begin, end - begin));
    begin = end;
  }
  return pieces;
}

}  // namespace ernstfall::testing_support
