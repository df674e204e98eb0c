#!/usr/bin/env bash
# Each check of tests/lint fails on a planted fault and ignores exempt files.
#   lint_faults.sh [CHECK...]
# Without arguments: clang-tidy, shellcheck, flake8, and each other check that
# applies to a file of this project, so that no unused tool is installed.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
checks=${*:-clang-tidy shellcheck flake8 $(cd "$root" && tests/lint --list | cut -d' ' -f1)}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/a project/"{src,tests}
cd "$work/a project"

fail() {
  echo "FAILED: $*" >&2
  cat "$work/output" >&2
  exit 1
}

# lint EXIT_CODE [ARGUMENT...]
lint() {
  local code=0
  "$root/tests/lint" --base release "${@:2}" >"$work/output" 2>&1 || code=$?
  [[ $code -eq $1 ]] || fail "line ${BASH_LINENO[0]}: exit $code instead of $1"
}

reports() { grep -q -- "$1" "$work/output" || fail "not reported: $1"; }
omits() { ! grep -q -- "$1" "$work/output" || fail "reported: $1"; }

commit() {
  git add -A
  git -c user.name=test -c user.email=test@localhost -c commit.gpgsign=false \
    commit -qm "$1"
}

# faulty NAME: C++ with findings, long enough for git to recognize its move.
faulty() {
  for number in {1..20}; do
    echo "inline int* $1_$number() { return 0; } // $1 $1 $1"
  done
}

configure() {
  cmake -S . -B build/debug -G Ninja >"$work/output" 2>&1 || fail "cmake"
}

# A release whose every file has findings, built like the libraries.
git init -q .
cp "$root/.clang-tidy" "$root/.gitignore" .
cat >CMakeLists.txt <<'TEXT'
cmake_minimum_required(VERSION 4.4)
project(sample CXX)
file(GLOB sources src/*.cpp)
add_library(sample ${sources})
target_compile_definitions(sample PRIVATE FROM_THE_BUILD=1)
target_precompile_headers(sample PRIVATE <cstddef>)
set_target_properties(sample PROPERTIES UNITY_BUILD ON)
TEXT
for name in old moved forwarded edited; do faulty "$name" >"src/$name.hpp"; done
faulty source >src/old.cpp
printf '#!/bin/sh\ncd src\n' >tests/old.sh
printf 'import os\nold: int = ""\n' >src/old.py
printf 'export const old = missing;\n' >src/old.js
commit release
git tag release

check_exemptions() {
  git mv src/edited.hpp src/edited_later.hpp
  commit move
  faulty rewritten >src/edited_later.hpp
  mv src/moved.hpp src/moved_untracked.hpp
  mv src/forwarded.hpp src/forwarded_to.hpp
  echo '#include "forwarded_to.hpp"' >src/forwarded.hpp
  lint 0 --list
  omits src/
  cp src/old.hpp src/copy.hpp
  lint 0 --list
  reports 'clang-tidy src/copy.hpp'
  rm src/copy.hpp
  lint 2 --base 0123456789abcdef
  reports 'git fetch --unshallow'
}

check_changes() {
  for name in kept changed; do faulty "$name" >"src/$name.hpp"; done
  commit "a later release"
  faulty added >src/added.hpp
  echo '// edited' | tee -a src/changed.hpp >>src/old.hpp
  lint 0 --list --since HEAD
  reports 'clang-tidy src/added.hpp'
  reports 'clang-tidy src/changed.hpp'
  omits 'src/kept\|src/old'
  lint 2 --since 0123456789abcdef
}

check_clang-tidy() {
  local -x XDG_CACHE_HOME=$work/cache
  echo 'int* used();' >src/used.hpp
  printf '#include "old.hpp"\n#include "used.hpp"\nstatic int same = FROM_THE_BUILD;\n' >src/a.cpp
  echo 'static int same = 2;' >src/b.cpp
  configure
  lint 0
  lint 0
  reports 'clang-tidy runs: 0'

  faulty used >src/used.hpp
  faulty unused >src/unused.hpp
  faulty hosted >src/hosted.hpp
  echo '#include "hosted.hpp"' >>src/old.cpp
  printf '// Found in a main file only.\n#include <stddef.h>\n' >src/b.cpp
  faulty test >tests/new.cpp
  for _ in first cached; do
    lint 1
    reports '^src/b.cpp:2:.*modernize-deprecated-headers'
    for file in src/{used,unused,hosted}.hpp tests/new.cpp; do
      reports "^$file:1:.*modernize-use-nullptr"
    done
    omits '^src/old'
  done
  lint 1 tests/new.cpp
  omits '^src/'
  for name in one two; do
    mkdir "tests/$name"
    echo "using ${name}_pointer = int*;" >"tests/$name/local.hpp"
    printf '#include "local.hpp"\n\nint main() { %s_pointer p = 0; }\n' "$name" \
      >"tests/$name/main.cpp"
  done
  lint 1 tests/one tests/two
  reports 'clang-tidy runs: 1'
  reports '^tests/one/main.cpp:3:.*modernize-use-nullptr'
  reports '^tests/two/main.cpp:3:.*modernize-use-nullptr'
  echo '#include "missing.hpp"' >src/b.cpp
  lint 1 src/b.cpp
  reports 'file not found'
}

check_shellcheck() {
  printf '#!/bin/sh\ncd src || exit\n' >tests/new
  lint 0
  printf '#!/bin/sh\ncd src\n' >tests/new
  lint 1
  reports 'tests/new:2:.*SC2164'
}

check_flake8() {
  echo 'value: int = "types are not checked in tests"' >tests/new.py
  lint 0
  echo 'import os' >tests/new.py
  lint 1
  reports 'tests/new.py:1:.*F401'
}

check_mypy() {
  printf 'from src.old import old\nvalue: int = old\n' >src/new.py
  lint 0
  echo 'value: int = ""' >src/new.py
  lint 1
  reports 'src/new.py:1: error: Incompatible types'
}

check_eslint() {
  echo 'export const value = Math.abs("types are not checked in tests");' >tests/new.js
  lint 0
  echo 'export const value = missing;' >tests/new.js
  lint 1
  reports no-undef
}

check_tsc() {
  printf 'import { old } from "./old.js";\nexport const value = old?.size;\n' >src/new.js
  lint 0
  echo 'export const value = Math.abs("text");' >src/new.js
  lint 1
  reports 'src/new.js(1,.*TS2345'
}

for check in exemptions changes $(tr ' ' '\n' <<<"$checks" | sort -u); do
  "check_$check"
  git reset -q --hard release
  git clean -qfd
  echo "$check: passed"
done
