#!/usr/bin/env bash
# A project fetches the last commit of this repository by a local git URL,
# builds the README's first program, and runs its job.
#   fetch_content.sh SOURCE_DIRECTORY WORK_DIRECTORY [CMAKE_OPTION...]
set -euo pipefail
source=$1 work=$2 service=
shift 2
trap '[[ -z $service ]] || kill "$service" 2>/dev/null; rm -rf "$work"' EXIT
rm -rf "$work"
mkdir -p "$work/project"
cp "$source/tests/package/fetching/CMakeLists.txt" "$work/project"
cp "$source/apps/demos/00_first_job.cpp" "$work/project/main.cpp"

manual=$(<"$source/config/site/installing.md")
[[ $manual == *"$(sed -n '/^include/,$p' "$work/project/CMakeLists.txt")"* ]] \
  || { echo "installing.md does not show what this project does"; exit 1; }

cmake -S "$work/project" -B "$work/build" -G Ninja "$@" -DBUILD_SHARED_LIBS=ON \
  -DLIBINBOX_URL="file://$source" -DLIBINBOX_TAG="$(git -C "$source" rev-parse HEAD)"
grep -q 'libinbox_core\.a' "$work/build/build.ninja" \
  || { echo "the project's BUILD_SHARED_LIBS made libinbox shared"; exit 1; }
cmake --build "$work/build" --target my_service --parallel 2

cd "$work"
build/my_service 2>log &
service=$!
until grep -q 'mail to ada@example.org' log; do
  kill -0 "$service" || { cat log; exit 1; }
  sleep 0.1
done
kill -TERM "$service"
wait "$service"
service=
