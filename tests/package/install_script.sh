#!/usr/bin/env bash
# The install script refuses a package that conflicts with an installed one.
# apt gets a state and a repository in a temporary folder, and only simulates.
#   install_script.sh SCRIPT
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "$1" "$work/install"
cd "$work"
chmod 755 .
mkdir -p bin etc/apt/{apt.conf.d,preferences.d} var/{lib/apt/lists,cache/apt/archives}/partial

entry() {
  printf '%s\n' "Package: $1" "Version: 1" "Architecture: all" "${@:2}" ""
}
entry inbox-test-kept "Status: install ok installed" >status
{
  entry inbox-test-harmless "Filename: a.deb" "Size: 1"
  entry inbox-test-rival "Filename: b.deb" "Size: 1" "Conflicts: inbox-test-kept"
} >Packages
echo "deb [trusted=yes] file:$work ./" >etc/apt/sources.list
echo "Dir \"$work\"; Dir::State::status \"$work/status\"; APT::Get::Simulate true;" >apt.conf
ln -s "$(command -v env)" bin/sudo # a simulation needs no privileges
export APT_CONFIG=$work/apt.conf PATH=$work/bin:$PATH

echo inbox-test-harmless >harmless
./install harmless
echo inbox-test-rival >rival
if ./install rival 2>errors; then
  echo "apt was allowed to remove a package"
  exit 1
fi
cat errors
grep -q inbox-test-kept errors
grep -q "nothing was changed" errors
