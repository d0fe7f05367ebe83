// catalog: every check, in the order in which reports list them.
#pragma once

#include <array>

namespace ernstfall {

struct CheckType;

extern const CheckType kAvailability;
extern const CheckType kRto;
extern const CheckType kSurvives;
extern const CheckType kLatency;
extern const CheckType kRpo;
extern const CheckType kStaleReads;
extern const CheckType kBlockLoss;
extern const CheckType kWriteOrder;
extern const CheckType kSinglePrimary;
extern const CheckType kSinglePod;
extern const CheckType kOnVolume;
extern const CheckType kNoSplitBrain;
extern const CheckType kConverged;
extern const CheckType kUndisturbed;
extern const CheckType kRecovers;
extern const CheckType kRehearsal;
extern const CheckType kBrokenFiles;
extern const CheckType kObserver;
extern const CheckType kHousehold;
extern const CheckType kCapacity;
extern const CheckType kUpgradeTrial;

inline constexpr std::array kAllChecks{
    &kAvailability, &kRto,         &kSurvives,      &kLatency,   &kRpo,         &kStaleReads,
    &kBlockLoss,    &kWriteOrder,  &kSinglePrimary, &kSinglePod, &kOnVolume,    &kNoSplitBrain,
    &kConverged,    &kUndisturbed, &kRecovers,      &kRehearsal, &kBrokenFiles, &kObserver,
    &kHousehold,    &kCapacity,    &kUpgradeTrial};

}  // namespace ernstfall
