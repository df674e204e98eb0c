#!/usr/bin/env bash
# Follows the guide: puts each page's code into the files that the page names.
# Builds and runs the first page against the installed package, and checks that
# all pages together give apps/demos/guide.
#   tutorial_build.sh SOURCE_DIRECTORY [CMAKE_OPTION...]
# With INBOX_BUILD_EVERY_PAGE=1, it also builds after each later page.
set -euo pipefail
source=$1
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

copy_code() {
  python3 - "$1" <<'PYTHON'
import re
import sys
from pathlib import Path

page = Path(sys.argv[1]).read_text()
marker = "// Add more commands"
block = r"^(?:\[([\w.]+)\]\(\S+\)\n```cpp|```cmake)\n(.*?)^```$"
for name, code in re.findall(block, page, re.M | re.S):
    file = Path(name or "CMakeLists.txt")
    text = file.read_text() if file.exists() else ""
    before, found, after = text.partition(marker)
    file.write_text(before + code + found + after)
main = Path("main.cpp")
for include in re.findall(r"add `(#include \S+)`", page):
    main.write_text(f"{include}\n{main.read_text()}")
PYTHON
}

without_comments() { sed -E 's/^ +//; /^(\/\/|$)/d' "$1"; }

pages=("$source"/config/site/guide-?-*.md "$source"/config/site/guide-??-*.md)
copy_code "${pages[0]}"
cmake -B build -G Ninja -DCMAKE_CXX_FLAGS=-Werror=invalid-pch "$@"
cmake --build build
grep -F 'inbox/postgres/jobs.hpp' build/CMakeFiles/shop.dir/cmake_pch.hxx
cp build/shop first_shop

for page in "${pages[@]:1}"; do
  copy_code "$page"
  [[ -z ${INBOX_BUILD_EVERY_PAGE:-} ]] || cmake --build build
done
for file in "$source"/apps/demos/guide/*; do
  diff <(without_comments "$file") <(without_comments "${file##*/}")
done
[[ -z ${INBOX_BUILD_EVERY_PAGE:-} ]] || build/shop_test
"$source/tests/demos/standard_table.sh" guide "$work/first_shop"
