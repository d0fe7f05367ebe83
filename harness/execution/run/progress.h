// progress: a run's progress messages for the user. Goes to stderr, never into the result.
#pragma once

#include <string_view>

namespace ernstfall {

class LiveBoard;

class Progress {
 public:
  virtual ~Progress() = default;
  // The run has a folder now; from here on a crash can be healed from it.
  virtual void folder(std::string_view path) = 0;
  virtual void phase(std::string_view name, std::string_view text) = 0;  // a new part of the run
  virtual void note(std::string_view text) = 0;
  virtual void warn(std::string_view text) = 0;
  // How far a long job is, from 0 to 1. An empty text ends it.
  virtual void advance(double share, std::string_view text) = 0;
  // Sets the board to display; nullptr stops displaying it.
  virtual void watch(const LiveBoard* board) = 0;
};

}  // namespace ernstfall
