// mount: checks that a path can be a mount point.
#include "harness/execution/faults/disk/mount.h"

namespace ernstfall::faults::disk {

Result<std::string> mount_of(const FaultRequest& fault) {
  const ParamValue& mount = fault.param("mount");
  const std::string path = mount.text;
  const bool whole = path.starts_with('/') && (path == "/" || path.back() != '/');
  bool plain = true;
  for (const std::string& part : split(path, '/')) plain = plain && part != "." && part != "..";
  for (const char c : path) plain = plain && static_cast<unsigned char>(c) >= ' ' && c != '\\';
  if (!whole || !plain)
    return fail(Errc::usage,
                "{}: mount is \"{}\"; expected an absolute path without a slash at its end",
                fault.type.name, path);
  return path;
}

}  // namespace ernstfall::faults::disk
