#!/usr/bin/env bash
# Builds the tutorial's program with the tutorial's CMakeLists.txt against the
# installed package, checks that the precompiled header is used, and runs it.
#   tutorial_build.sh SOURCE_DIRECTORY [CMAKE_OPTION...]
set -euo pipefail
source=$1
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cp "$source/apps/demos/18_postgres_tutorial.cpp" .
awk '/^```$/ { inside = 0 } inside; /^```cmake$/ { inside = 1 }' \
  "$source/config/site/tutorial.md" >CMakeLists.txt

cmake -B build -G Ninja -DCMAKE_CXX_FLAGS=-Werror=invalid-pch "$@"
cmake --build build
grep -F 'inbox/postgres/jobs.hpp' build/CMakeFiles/shop.dir/cmake_pch.hxx
"$source/tests/demos/standard_table.sh" postgres_tutorial "$work/build/shop"
