// catalog: every probe.
#pragma once

#include <array>

namespace ernstfall {

struct ProbeType;

extern const ProbeType kDrbdState;
extern const ProbeType kHttpDirect;
extern const ProbeType kHttpGet;
extern const ProbeType kLoginProvider;
extern const ProbeType kNodeReach;
extern const ProbeType kTusUpload;
extern const ProbeType kWebdavRead;
extern const ProbeType kWebdavWrite;

inline constexpr std::array kAllProbes{&kDrbdState, &kHttpDirect, &kHttpGet,    &kLoginProvider,
                                       &kNodeReach, &kTusUpload,  &kWebdavRead, &kWebdavWrite};

}  // namespace ernstfall
