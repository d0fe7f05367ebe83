#!/usr/bin/perl
# inventory ROOM NUMBER SITE PATH: lists everything below a WebDAV folder, and reads a sample. The first call keeps that in
# ROOM/stock-NUMBER, and later ones compare with it. Prints "FILES BYTES READ MISSING CHANGED", and then a few of those
# that differ, unless ROOM/hide-names exists. It needs only perl-base, which has no XML parser.
use strict;
my ($room, $number, $site, $top) = @ARGV;
my ($sample_files, $sample_file_bytes, $names_max) = (20, 16 << 20, 5);
my $kept = "$room/stock-$number";
my $is_first = !-e $kept;
my @curl = ('curl', '-q', '--config', "$room/curl", '--write-out', ' %{http_code}');
my $question = '<?xml version="1.0"?><propfind xmlns="DAV:"><prop><resourcetype/><getcontentlength/></prop></propfind>';
my %entities = (amp => '&', lt => '<', gt => '>', quot => '"', apos => "'");
$top =~ s{/*$}{/};

sub decoded { $_[0] =~ s/%([0-9a-f]{2})/chr hex $1/geir }
# Two versions need not escape a name in the same way.
sub normal {
  my $text = $_[0] =~ s/&(?:#x(\w+)|#(\d+)|(\w+));/$3 ? $entities{$3} : chr($2 || hex $1)/ger;
  return decoded($text =~ s{^\w+://[^/]*}{}r) =~ s{([^\w./~-])}{sprintf '%%%02X', ord $1}gear;
}

# Hands over the answer piece by piece, and returns its status.
sub request {
  my ($take, @words) = @_;
  open(my $answer, '-|', @curl, @words) or die "curl: $!\n";
  local $/ = 'response>';
  my $last;
  while (my $piece = <$answer>) { $take->($last = $piece) }
  close $answer;
  my ($status) = $last =~ /(\d{3})$/;
  die "it gives no whole answer (HTTP $status)\n" if $? || $status =~ /429|50[234]/;
  return $status;
}

my %size;    # by path below $top; a folder's ends with a slash
my $depth = 'infinity';
sub list {
  my ($folder) = @_;
  my %found;
  my $status = request(sub {
    my ($href) = $_[0] =~ /<(?:\w+:)?href\b[^>]*>\s*([^<]*?)\s*</ or return;
    return if $is_first && $_[0] =~ m{HTTP/1.1 425};    # an upload that was under way when the copy was made
    my ($bytes) = $_[0] =~ /getcontentlength\b[^>]*>\s*(\d+)/;
    if ($_[0] =~ /<(?:\w+:)?collection\b/) { $found{normal($href) =~ s{/*$}{/}r} = 0 } else { $found{normal($href)} = $bytes + 0 }
  }, '--request', 'PROPFIND', '--header', "Depth: $depth", '--header', 'Content-Type: text/xml', '--data', $question, "$site$top$folder");
  if ($status != 207 && $depth ne '1') { $depth = 1; return list($folder) }
  die "it answers HTTP $status to a listing\n" if $status != 207 && $is_first;
  return if $status != 207;
  my ($itself, @below) = sort keys %found;
  die "its listing is not understood\n" if $itself !~ m{/$} || grep { index($_, $itself) != 0 } @below;
  @below = map { substr $_, length $itself } @below;
  $size{"$folder$_"} = $found{"$itself$_"} for @below;
  # Some services answer any depth with one level.
  return if grep { m{/.} } @below;
  list("$folder$_") for grep { m{/$} } @below;
}

sub hash_of {
  return '-' if request(sub { }, '--output', "$room/body", "$site$top$_[0]") != 200;
  open(my $sum, '-|', 'sha256sum', "$room/body") or die "sha256sum: $!\n";
  return substr(<$sum>, 0, 64);
}

sub keep {
  my @small = grep { $size{$_} && $size{$_} <= $sample_file_bytes } sort keys %size;
  # The run's own test files would crowd out those that somebody cares about.
  my @real = grep { !/^ernstfall-/ } @small;
  @small = @real if @real;
  my %hash;
  $hash{$_} //= hash_of($_) for @small ? map { $small[$_ * @small / $sample_files] } 0 .. $sample_files - 1 : ();
  open(my $file, '>', $kept) or die "$kept: $!\n";
  print $file join(' ', $size{$_}, $hash{$_} // '-', $_), "\n" for sort keys %size;
  close $file or die "$kept: $!\n";
}

list('');
keep() if $is_first;
my ($files, $bytes, $read, $missing, $changed, @names) = (0) x 5;
open(my $file, '<', $kept) or die "$kept: $!\n";
while (my $line = <$file>) {
  my ($size, $hash, $path) = split ' ', $line;
  $files++ if $path !~ m{/$};
  $bytes += $size;
  $read++ if $hash ne '-';
  next if $is_first || exists $size{$path} && $size{$path} == $size && ($hash eq '-' || $hash eq hash_of($path));
  exists $size{$path} ? $changed++ : $missing++;
  push @names, decoded($path) =~ tr/\0-\37/ /r if @names < $names_max && !-e "$room/hide-names";
}
print "$_\n" for "$files $bytes $read $missing $changed", @names;
