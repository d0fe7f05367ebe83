// k8s_testing: the programs of Kubernetes' faults on this machine, with a kubectl that plays the API.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/mocks/script_bench.h"

namespace ernstfall::k8s_testing {

using ::testing::HasSubstr;
using ::testing::Not;
using testing_support::ScriptBench;

// Nodes and pods are lines of KEY=VALUE, with the names of the columns that the scripts ask for.
// Files switch parts of it off: down, no-taint, no-controller, zombie (the kubelet lets pods run
// on), deaf (requests are taken and nothing is done), volume-on-prod (new pods start only there).
inline constexpr std::string_view kFakeKubectl = R"pl(
use strict;
my $W = $ENV{W};
sub on { -e "$W/$_[0]" }
sub lines { my ($f) = @_; open(my $h, "<", "$W/$f") or return (); map { my %r = map { split /=/, $_, 2 } split; \%r } <$h> }
sub put { my ($f, @r) = @_; open(my $h, ">", "$W/$f.new"); for my $r (@r) { print $h join(" ", map { "$_=$r->{$_}" } sort keys %$r), "\n" } close $h; rename "$W/$f.new", "$W/$f" }
open(my $log, ">>", "$W/calls"); print $log join(" ", @ARGV), "\n"; close $log;
if (on("down")) { print STDERR "connection refused\n"; exit 1 }
my (%o, @w);
while (defined(my $a = shift @ARGV)) {
  if ($a eq "--raw") { $o{raw} = 1 }
  elsif ($a =~ /^(-n|-l|-o|-p|-f|--field-selector|--kubeconfig)$/) { $o{$a} = shift @ARGV }
  elsif ($a =~ /^(-[^=]*)=(.*)/) { $o{$1} = $2 }
  elsif ($a =~ /^-/) { $o{$a} = 1 }
  else { push @w, $a }
}
my @nodes = lines("nodes"); my @pods = lines("pods");
sub show { for my $r (@_) { print join("   ", map { my ($k) = split /:/; $r->{$k} // "<none>" } split /,(?=[A-Z]+:)/, substr($o{"-o"}, length "custom-columns=")), "\n" } }
sub bring_back { # what the controller of a pod does
  my ($gone) = @_;
  return if on("no-controller") || !$gone->{OWNER};
  my @free = grep { ($_->{CORDONED} // "") ne "true" } @nodes;
  my %new = (%$gone, UID => "n" . $gone->{UID} =~ s/^u//r, NAME => "$gone->{NAME}-new");
  if (@free) { $new{NODE} = $free[-1]{NAME} } else { delete $new{NODE}; $new{READY} = "False" }
  $new{READY} = $new{NODE} eq "k-prod" ? "True" : "False" if on("volume-on-prod");
  delete $new{LEAVING};
  push @pods, \%new;
}
sub pending { my @free = grep { ($_->{CORDONED} // "") ne "true" } @nodes; for my $p (@pods) { if (@free && !$p->{NODE}) { $p->{NODE} = $free[0]{NAME}; $p->{READY} = "True" } } put("pods", @pods) }
sub forget_pod { my ($p, $runs) = @_; @pods = grep { $_ ne $p } @pods; if ($runs || on("zombie")) { open(my $z, ">>", "$W/zombies"); print $z "$p->{UID}\n" } bring_back($p) }
if ($w[0] eq "get" && $o{raw}) {
  if ($w[1] =~ m{^/api/v1/nodes/(.*)/proxy/runningpods/}) {
    exit 1 if on("deaf-kubelet");
    print "{\"items\":[";
    print qq({"metadata":{"uid":"$_->{UID}"}},) for grep { ($_->{NODE} // "") eq $1 } @pods;
    if (open(my $z, "<", "$W/zombies")) { for (<$z>) { chomp; print qq("$_",) } }
    print "]}\n";
  } else { print "ok\n" }
} elsif ($w[0] eq "get" && $w[1] eq "nodes") { show(@nodes) }
elsif ($w[0] eq "get" && $w[1] eq "node") { my @n = grep { $_->{NAME} eq $w[2] } @nodes; @n or exit 1; show(@n) }
elsif ($w[0] eq "get" && $w[1] eq "events") { print "$_->{UID} FailedMount\n" for grep { $_->{READY} ne "True" } @pods }
elsif ($w[0] eq "get" && $w[1] eq "lease") { open(my $h, "<", "$W/lease") or exit 1; print <$h> }
elsif ($w[0] eq "get" && $w[1] eq "pods") {
  my @p = @pods;
  @p = grep { $_->{NS} eq $o{"-n"} } @p if $o{"-n"};
  @p = grep { ($_->{LABEL} // "") eq $o{"-l"} } @p if $o{"-l"};
  if (($o{"--field-selector"} // "") =~ /^spec.nodeName=(.*)/) { @p = grep { ($_->{NODE} // "") eq $1 } @p }
  show(@p);
} elsif ($w[0] eq "patch") {
  my ($n) = grep { $_->{NAME} eq $w[2] } @nodes; my $p = $o{"-p"};
  exit 0 if on("deaf");
  if (on("busy")) { unlink "$W/busy"; $n->{VERSION}++; put("nodes", @nodes); print STDERR "conflict\n"; exit 1 }
  $p =~ /"resourceVersion":"(\d+)"/ && $1 == $n->{VERSION} or do { print STDERR "conflict\n"; exit 1 };
  $n->{VERSION}++;
  if ($p =~ m{"ernstfall/cordoned-by":"(\w+)"}) { $n->{BY} = $1 } else { delete $n->{BY} }
  if ($p =~ /"unschedulable":true/) { $n->{CORDONED} = "true"; $n->{TAINTS} = "node.kubernetes.io/unschedulable" unless on("no-taint") }
  else { delete $n->{CORDONED}; delete $n->{TAINTS} unless on("keeps-taint") }
  put("nodes", @nodes); pending();
} elsif ($w[0] eq "delete" && $o{raw}) {
  my $body = do { local $/; <STDIN> };
  $w[1] =~ m{/namespaces/(.*)/pods/(.*)} or exit 1;
  my ($p) = grep { $_->{NS} eq $1 && $_->{NAME} eq $2 } @pods; $p or exit 1;
  $body =~ /"uid":"$p->{UID}"/ or do { print STDERR "conflict: another UID\n"; exit 1 };
  exit 0 if on("deaf");
  # Without any grace the API forgets a pod, and the kubelet gives it its own grace period.
  if (on("hangs") && $body !~ /"gracePeriodSeconds":[01],/) { $p->{LEAVING} = "now" }
  else { forget_pod($p, on("hangs") && $body =~ /"gracePeriodSeconds":0/) }
  put("pods", @pods);
} elsif ($w[0] eq "drain") {
  if (on("budget")) { print STDERR "Cannot evict pod as it would violate the pod's disruption budget.\n"; exit 1 }
  exit 0 if $o{"--dry-run"} || on("deaf");
  my @leave = grep { ($_->{NODE} // "") eq $w[1] && ($_->{KIND} // "") ne "DaemonSet" } @pods;
  forget_pod($_) for @leave;
  put("pods", @pods);
} else { print STDERR "what?\n"; exit 1 }
)pl";

class K8s : public ::testing::Test {
 protected:
  K8s() {
    bench.perl_tool("kubectl", std::string(kFakeKubectl));
    std::filesystem::create_directories(bench.path("rancher/k3s"));
    bench.write("rancher/k3s/k3s.yaml", "key");
    bench.replace("/etc/rancher/", bench.path("rancher/"));
    bench.write("nodes",
                "NAME=load ADDRESSES=192.0.2.3,load VERSION=5 READY=True\n"
                "NAME=k-prod ADDRESSES=192.0.2.1,k-prod VERSION=7 READY=True\n"
                "NAME=mirror ADDRESSES=192.0.2.2 VERSION=9 READY=True\n");
    bench.write("pods", kPods);
    for (const char* name : {"prod", "mirror", "load"}) {
      Node node;
      node.name = name;
      node.address = std::string("192.0.2.") + (node.name == "prod"     ? "1"
                                                : node.name == "mirror" ? "2"
                                                                        : "3");
      if (node.name == "load") node.roles = {"control"};
      cluster.nodes.push_back(node);
    }
  }
  Result<FaultPlan> plan(const std::string& fault,
                         const std::map<std::string, std::string>& with = {},
                         const std::string& token = "0123abcd", const std::string& on = "prod") {
    FaultStep step;
    step.fault = fault;
    step.on = on;
    for (const auto& [name, text] : with)
      for (const ParamSpec& spec : find_fault(fault)->params)
        if (spec.name == name) {
          ERNSTFALL_TRY(step.params[name], parse_param(spec.kind, text));
        }
    return plan_fault({*cluster.find_node(on), "boot-1", &cluster, token}, step);
  }
  // Applied, seen to be there, undone as the node does it, and again; nothing of ours is left.
  void whole_way(const FaultPlan& plan) {
    ASSERT_TRUE(bench.ready(plan).ok) << bench.ready(plan).err;
    const auto applied = bench.apply(plan);
    ASSERT_TRUE(applied.ok) << applied.err;
    const auto confirmed = bench.confirm(plan);
    EXPECT_TRUE(confirmed.ok) << confirmed.err;
    for (int i = 0; i < 2; ++i) {
      const auto fired = bench.fire(plan);
      EXPECT_TRUE(fired.ok) << fired.err;
    }
    EXPECT_THAT(bench.read("nodes"), Not(HasSubstr("BY=")));
    EXPECT_THAT(bench.read("nodes"), Not(HasSubstr("CORDONED=")));
  }
  std::string why_not(const FaultPlan& plan) {
    const auto ran = bench.ready(plan);
    EXPECT_FALSE(ran.ok) << ran.out;
    return ran.err;
  }

  static constexpr const char* kPods =
      "NS=default NAME=a UID=u1 NODE=k-prod PHASE=Running READY=True KIND=ReplicaSet OWNER=r1 "
      "GRACE=30 LABEL=app=cloud\n"
      "NS=default NAME=b UID=u2 NODE=k-prod PHASE=Running READY=True KIND=ReplicaSet OWNER=r1 "
      "GRACE=30 LABEL=app=cloud\n"
      "NS=default NAME=c UID=u3 NODE=mirror PHASE=Running READY=True KIND=ReplicaSet OWNER=r1 "
      "GRACE=30 LABEL=app=cloud\n"
      "NS=default NAME=d UID=u4 NODE=k-prod PHASE=Running READY=True KIND=DaemonSet OWNER=d1 "
      "GRACE=30 LABEL=app=log\n"
      "NS=other NAME=a UID=u5 NODE=mirror PHASE=Running READY=True GRACE=30 LABEL=app=alone\n";
  const std::map<std::string, std::string> cloud{{"selector", "app=cloud"}};
  ScriptBench bench;
  Cluster cluster;
};

}  // namespace ernstfall::k8s_testing
