# shellcheck shell=bash
# Shared by the checks that compile the installed headers.

# read_package PREFIX: sets the arrays `headers` and `flags`.
read_package() {
  # pkg-config escapes the spaces in the prefix, which `read` without -r undoes.
  # shellcheck disable=SC2162
  read -a flags < <(cd "$1"/*/pkgconfig && PKG_CONFIG_PATH=$PWD pkg-config --cflags ./*.pc)
  flags+=(-std=c++23 -fsyntax-only -Wall -Wextra -Wpedantic -Werror)
  mapfile -t headers < <(cd "$1/include" && find inbox -name '*.hpp' | sort)
  [[ ${#headers[@]} -gt 0 ]] || { echo "no header is installed in $1"; exit 1; }
}

# Prints C++ that includes these headers after Qt's keyword macros, and checks
# that the macros survive. Qt defines some of them as nothing, which can change
# code without an error. A number in place of a name does not compile.
include_after_qt() {
  local keywords=(emit foreach forever signals slots)
  printf '#define %s 1\n' "${keywords[@]}"
  printf '#include <%s>\n' "$@"
  printf 'static_assert(%s == 1);\n' "${keywords[@]}"
}
