# shellcheck shell=sh
# For the steps that need a way through another node's firewall. They try it, and read no rules.

# A closed port answers too, so this works before anything listens.
is_blocked() { # tcp|udp ADDRESS PORT
  [ "${try_ports:-yes}" = yes ] || return 1
  perl -MSocket=:all -e '
    my ($kind, $host, $port) = @ARGV;
    my (undef, $peer) = getaddrinfo($host, $port, {socktype => SOCK_STREAM});
    socket(my $way, $peer->{family}, $kind eq "tcp" ? SOCK_STREAM : SOCK_DGRAM, 0) or exit 1;
    my $tries = 3;
    $SIG{ALRM} = sub { exit 0 unless --$tries; alarm 2 };
    alarm 2;
    do {
      $! = 0;
      connect($way, $peer->{addr}) && $kind ne "tcp" && send($way, "?", 0) && sysread($way, $_, 1);
    } while $!{EINTR};
    exit !($!{EHOSTUNREACH} || $!{EACCES} || $!{EPERM})' "$@"
}

need_way_in() { # NODE ADDRESS tcp|udp PORT SOURCE
  is_blocked "$3" "$2" "$4" || return 0
  case $5 in *:*) family=ip6 ;; *) family=ip ;; esac
  refuse_for_firewall "$1 does not answer on $3 port $4" \
    "proto $3 from $5 to any port $4" "$family saddr $5 $3 dport $4"
}

refuse_for_firewall() { # FINDING RULE-OF-UFW RULE-OF-NFTABLES
  die "$1. Allow it in its firewall, with \`ufw allow $2\`" \
    "or, in the input chain of nftables, \`$3 accept\`"
}
