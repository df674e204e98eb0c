#!/usr/bin/env bash
# tests/promises.txt defines every behaviour number that a file cites, and each
# line of tests/not_served.txt names a conformance body.
#   promises.sh SOURCE_DIRECTORY
set -euo pipefail
cd "$1"
perl - <<'PERL'
use strict;
use File::Find;
sub slurp { open my $in, '<', $_[0] or die "$_[0]: $!\n"; local $/; <$in> }
my $number = qr/C-\d{3}|[BFGN]\d\d|D\d|[ELMNOSTUX]-\d\d?/;
my (@bad, @files, %defined, %bodies);

for (slurp('tests/promises.txt') =~ /^($number) \S/mg) {
  push @bad, "tests/promises.txt: $_ is defined twice" if $defined{$_}++;
}

my $source = qr/(\.([ch]pp|md|sh|py|cmake)|CMakeLists\.txt|not_served\.txt)$/;
find({no_chdir => 1, wanted => sub { push @files, $_ if -f && /$source/ }},
     glob('*.md'), grep { -d } qw(actors apps config dialects docs libinbox tests));
for my $file (sort @files) {
  my $text = slurp($file);
  my %cited = map { $_ => 1 } $text =~ /(?<![\w-])($number)(?![\w-])/g;
  push @bad, "$file: cites $_; define it in tests/promises.txt"
    for grep { !$defined{$_} } sort keys %cited;
  $bodies{$1}{$2}++ while $text =~ /^CONFORMANCE\("([^"]+)",\s*"(.*)"\)/mg;
}
push @bad, 'no conformance body was found' unless %bodies;

for my $line (grep { /^[^#]/ } split /\n/, slurp('tests/not_served.txt')) {
  my ($promise, $where, $sentence) = $line =~ /^(\S+) +(\S+) +(?:"([^"]*)")?/;
  # "all" excuses a promise that has no body.
  my $found = defined $sentence ? ($bodies{$promise}{$sentence} // 0) == 1
                                : $where eq 'all' || $bodies{$promise};
  push @bad, "tests/not_served.txt: no body, or several, for: $line" unless $found;
}
print "$_\n" for @bad;
exit(@bad ? 1 : 0);
PERL
