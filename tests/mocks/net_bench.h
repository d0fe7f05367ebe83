// net_bench: a node for the scripts of network faults: one device, eth0, and tc, ip and nft of the
// test's own, which keep what they are told in files.
#pragma once

#include <map>

#include "tests/mocks/script_bench.h"

namespace ernstfall::testing_support {

// Filters are lines "DEVICE HOOK PROTOCOL PREF HANDLE LINK COOKIE", qdiscs "DEVICE KIND". Files
// that change it: refuses-filters, swallows-filters (says yes and does nothing), keeps-filters (the
// same for removing them), misses (no packet comes), sent (what is counted for each qdisc), ms (how
// long a ping takes).
inline constexpr std::string_view kFakeTc = R"pl(
use strict;
my $W = $ENV{W};
sub lines { open(my $h, "<", "$W/$_[0]") or return (); <$h> }
sub put { my ($f, @l) = @_; open(my $h, ">", "$W/$f"); print $h @l }
sub one {
  my ($all) = @_;
  if ($all =~ /^filter add dev (\S+) (\S+) protocol (\S+) pref (\d+) handle (\d+) flower .*action (.*) cookie (\S+)$/) {
    my ($dev, $hook, $proto, $pref, $handle, $action, $cookie) = ($1, $2, $3, $4, $5, $6, $7);
    if (-e "$W/refuses-filters" && $action ne "pass") { print STDERR "no\n"; return 2 }
    return 0 if -e "$W/swallows-filters";
    return 2 unless grep { $_ eq "$dev clsact\n" } lines("qdiscs");
    my $link = $action =~ /redirect dev (\S+)/ ? $1 : "-"; my @f = lines("filters");
    put("filters", @f, join(" ", $dev, $hook, $proto, $pref, sprintf("0x%x", $handle), $link, $cookie) . "\n");
  } elsif ($all =~ /^filter show dev (\S+) (\S+)/) {
    for (lines("filters")) {
      my @f = split; next unless $f[0] eq $1 && $f[1] eq $2;
      my $packets = -e "$W/misses" ? 0 : 7;
      print "filter protocol $f[2] pref $f[3] flower chain 0 handle $f[4]\n\taction order 1: mirred (Egress Redirect to device $f[5]) stolen\n";
      print "\tSent 700 bytes $packets pkt (dropped $packets, overlimits 0 requeues 0)\n\tcookie $f[6]\n";
    }
  } elsif ($all =~ /^filter del dev (\S+) (\S+) protocol (\S+) pref (\d+) handle (\S+)/) {
    return 0 if -e "$W/keeps-filters";
    my ($place, $handle) = ("$1 $2 $3 $4", $5);
    my $key = sprintf("%s 0x%x ", $place, $handle =~ /^0x/ ? hex($handle) : $handle);
    put("filters", grep { index($_, $key) != 0 } lines("filters"));
  } elsif ($all =~ /^qdisc add dev (\S+) (?:root handle 1: )?(.*)/) {
    put("qdiscs", lines("qdiscs"), "$1 $2\n");
  } elsif ($all =~ /^qdisc show dev (\S+)/) { for (lines("qdiscs")) { my ($d, $k) = split; print "qdisc $k ffff:\n", lines("sent") if $d eq $1 } }
  elsif ($all eq "qdisc show") { for (lines("qdiscs")) { my ($d, $k) = split; print "qdisc $k ffff: dev $d parent ffff:fff1 \n" } }
  elsif ($all =~ /^qdisc del dev (\S+) (\S+)/) { my ($d, $k) = ($1, $2); put("qdiscs", grep { !/^$d $k/ } lines("qdiscs")) }
  return 0;
}
my $force = grep { $_ eq "-force" } @ARGV;
my @a = grep { $_ ne "-s" && $_ ne "-force" } @ARGV;
exit one(join(" ", @a)) unless $a[0] eq "-batch";
my $from = \*STDIN;
if ($a[1] ne "-") { undef $from; open($from, "<", $a[1]) or exit 1 }
my $status = 0;
for (<$from>) { chomp; s/\s+$//; next unless /\S/; $status ||= one($_); last if $status && !$force }
exit $status;
)pl";

// A table is the file "table" while it is there. `no-ip-families`: as a kernel that has nf_tables
// without them.
inline constexpr const char* kFakeNft = R"sh(case "$*" in
  '-c -f -')
    cat >/dev/null
    [ ! -e "$W/no-ip-families" ] || { echo '/dev/stdin:1:1-2: Error: Could not process rule: Operation not supported' >&2; exit 1; } ;;
  '-f '*) cp "$2" "$W/table" ;;
  'list tables') [ ! -e "$W/table" ] || sed -n '1s/ {$//p' "$W/table" ;;
  'list table '*) [ -e "$W/table" ] && echo 'ip saddr 192.0.2.2 counter packets 5 bytes 420 drop' ;;
  'delete table '*) rm "$W/table" ;;
esac)sh";

class NetBench : public ::testing::Test {
 protected:
  NetBench() {
    bench.replace("/sys/class/net", bench.path("net"));
    bench.replace("/sys/module", bench.path("module"));
    for (const char* folder : {"net/lo", "net/eth0", "module"})
      std::filesystem::create_directories(bench.path(folder));
    bench.write("net/lo/type", "772\n");
    bench.write("net/eth0/type", "1\n");
    bench.write("net/eth0/mtu", "1500\n");
    for (const char* module :
         {"cls_flower", "act_mirred", "act_gact", "act_police", "sch_ingress", "sch_netem"})
      std::filesystem::create_directories(bench.path(std::string("module/") + module));
    bench.perl_tool("tc", std::string(kFakeTc));
    bench.tool("ip", R"sh(case "$*" in
      '-o link show type ifb') ls "$W/net" | sed -n '/^ef/p' ;;
      '-o link show'*) n=1; for d in $(ls "$W/net"); do echo "$n: $d: <UP>"; done ;;
      '-o route get 2001:'*) echo 'RTNETLINK answers: Network is unreachable' >&2; exit 2 ;;
      '-o route get '*) echo "$4 dev eth0 src 192.0.2.1" ;;
      'link add '*) mkdir "$W/net/$3" ;;
      'link del '*) rmdir "$W/net/$3"; [ ! -e "$W/qdiscs" ] || sed -i "/^$3 /d" "$W/qdiscs" ;;
    esac)sh");
    bench.tool("ping",
               "[ ! -e \"$W/silent\" ] && echo \"64 bytes from x: time=$(cat \"$W/ms\" 2>/dev/null "
               "|| echo 1.0) ms\"");
    bench.tool("modprobe", R"sh(case "$1" in
      -n) [ ! -e "$W/no-modules" ] ;; -r) rmdir "$W/module/ifb" ;; ifb) mkdir "$W/module/ifb" ;; esac)sh");
    bench.tool("nft", kFakeNft);
    bench.tool("nsenter", "exit 0");
    bench.tool("id", "echo 0");
    bench.tool("perl",
               "cat >/dev/null; [ ! -e \"$W/blind\" ] || { echo 'no packet socket' >&2; exit 1; }; "
               "cat \"$W/packets\"");
    Node prod;
    prod.name = "prod";
    prod.address = "192.0.2.1";
    Node mirror = prod;
    mirror.name = "mirror";
    mirror.address = "192.0.2.2";
    mirror.more_addresses = {"2001:db8::2"};
    cluster.nodes = {prod, mirror};
  }
  FaultPlan plan(const std::string& fault, std::map<std::string, std::string> with = {},
                 const std::string& token = "0123abcd") {
    with.emplace("from", "mirror");
    FaultStep step;
    step.fault = fault;
    for (const auto& [name, text] : with)
      for (const ParamSpec& spec : find_fault(fault)->params)
        if (spec.name == name) step.params[name] = *parse_param(spec.kind, text);
    auto plan = plan_fault({cluster.nodes.front(), "boot-1", &cluster, token, "192.0.2.9"}, step);
    EXPECT_TRUE(plan) << (plan ? "" : to_string(plan.error()));
    return *plan;
  }

  ScriptBench bench;
  Cluster cluster;
};

}  // namespace ernstfall::testing_support
