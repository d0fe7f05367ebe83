// virtual: what virtual machines have in common, whether qemu or libvirt starts them.
#pragma once

#include <array>
#include <string>

namespace ernstfall {

// Omits features that are slow to emulate. Given AVX and carry-less multiplication, libraries use
// them, and a TLS handshake takes several times as long.
inline constexpr const char* kEmulatedCpu = "qemu64";
inline constexpr std::array<const char*, 5> kEmulatedCpuFeatures{"ssse3", "sse4.1", "sse4.2",
                                                                 "popcnt", "rdrand"};

struct KernelWords {
  bool emulated = false;
  bool has_modules = false;  // a module disk between the root and data disks
  bool runs_here = true;     // on this machine's own processor
};
std::string kernel_command_line(const KernelWords& words);

}  // namespace ernstfall
