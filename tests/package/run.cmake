# Configures, builds and runs the project in USER_DIR against the package that is
# installed in PREFIX, all below WORK_DIR. Both names have spaces.
cmake_minimum_required(VERSION 4.4)

set(prefix "${PREFIX}")
file(REMOVE_RECURSE "${WORK_DIR}")
file(MAKE_DIRECTORY "${WORK_DIR}")

# Runs one step; ends the test with its output unless it exits with 0.
function(must what)
  message(STATUS "${what}")
  execute_process(COMMAND ${ARGN}
    RESULT_VARIABLE code OUTPUT_VARIABLE out ERROR_VARIABLE out)
  if(NOT code EQUAL 0)
    message(FATAL_ERROR "${what} failed (${code}):\n${out}")
  endif()
endfunction()

# The user's project, configured in a folder of that name.
function(configure_command result folder)
  set(${result} "${CMAKE_COMMAND}" -S "${USER_DIR}" -B "${WORK_DIR}/${folder}"
    -G "${GENERATOR}"
    "-DCMAKE_PREFIX_PATH=${prefix}"
    "-DCMAKE_BUILD_TYPE=${CONFIG}"
    "-DCMAKE_CXX_COMPILER=${COMPILER}"
    "-DCMAKE_CXX_COMPILER_LAUNCHER=${LAUNCHER}"
    "-DCMAKE_CXX_FLAGS=${FLAGS}"
    "-DCAF_DIR=${CAF_DIR}"
    ${ARGN} PARENT_SCOPE)
endfunction()

# Configuring must fail and say every one of the expected texts.
function(must_refuse what folder setting)
  configure_command(command ${folder} ${setting})
  must_fail("${what}" command ${ARGN})
endfunction()

# So must any step.
function(must_fail what step)
  message(STATUS "${what}")
  execute_process(COMMAND ${${step}}
    RESULT_VARIABLE code OUTPUT_VARIABLE out ERROR_VARIABLE out)
  if(code EQUAL 0)
    message(FATAL_ERROR "${what}: it was accepted:\n${out}")
  endif()
  # CMake breaks its lines where it likes.
  string(REGEX REPLACE "[ \n]+" " " out "${out}")
  foreach(text IN LISTS ARGN)
    string(FIND "${out}" "${text}" at)
    if(at EQUAL -1)
      message(FATAL_ERROR "${what}: \"${text}\" is missing in:\n${out}")
    endif()
  endforeach()
endfunction()

# A database whose table has these columns.
function(make_database name columns)
  must("making a database" sqlite3 "${WORK_DIR}/${name}.sqlite"
    "CREATE TABLE letters (${columns})")
endfunction()
make_database(good "id INTEGER PRIMARY KEY, due TEXT, attempt INTEGER, locked_until TEXT, body TEXT, signature TEXT")
make_database(bad "id INTEGER PRIMARY KEY, due TEXT, attempt INTEGER, locked_until TEXT")

configure_command(configure build)
must("configuring the user's project" ${configure})
set(build "${CMAKE_COMMAND}" --build "${WORK_DIR}/build" --config "${CONFIG}")
set(ENV{INBOX_CHECK_URL} "sqlite:${WORK_DIR}/good.sqlite")
must("building the user's project, its statements checked" ${build})
unset(ENV{INBOX_CHECK_URL})
must("building it without a database" ${build})
must("running the user's program"
  "${WORK_DIR}/build/user" "${WORK_DIR}/rows.sqlite")

set(ENV{INBOX_CHECK_URL} "sqlite:${WORK_DIR}/bad.sqlite")
must_fail("a missing column ends the build" build
  "letter: letters has no column \"body\""
  "signed_letter: letters has no column \"signature\"" "add the column")
unset(ENV{INBOX_CHECK_URL})

# The same program without CMake.
file(GLOB modules "${prefix}/*/pkgconfig")
set(ENV{PKG_CONFIG_PATH} "${modules}")
execute_process(COMMAND pkg-config --cflags --libs inbox-actors inbox-sqlite
  OUTPUT_VARIABLE told COMMAND_ERROR_IS_FATAL ANY)
separate_arguments(told UNIX_COMMAND "${told}")
separate_arguments(flags UNIX_COMMAND "${FLAGS}")
must("building the user's program by pkg-config" ${LAUNCHER} "${COMPILER}"
  -std=c++23 ${flags} -c "${USER_DIR}/main.cpp" -o "${WORK_DIR}/user.o" ${told})
must("linking it by pkg-config" "${COMPILER}" ${flags} "${WORK_DIR}/user.o" ${told}
  -o "${WORK_DIR}/user")
must("running that one" "${WORK_DIR}/user" "${WORK_DIR}/others.sqlite")

must_refuse("a component that is not installed is refused" absent
  -DCOMPONENTS=db2
  "inbox was installed without the component \"db2\""
  "(installed: core, sql," "leave it out of COMPONENTS")
must_refuse("a component whose library is not found is refused" no_caf
  "-DCMAKE_DISABLE_FIND_PACKAGE_CAF=ON"
  "inbox's component \"actors\" needs CAF, which was not found"
  "libcaf-dev" "inbox was built with version")
foreach(version IN ITEMS 0.1 0.2 0.3 0.4 0.5)
  must("asking for version ${version}" ${configure} -DWANTED=${version})
endforeach()
must_refuse("a later version is refused" version
  -DWANTED=0.6 "compatible with requested version \"0.6\"")

file(REMOVE_RECURSE "${WORK_DIR}")
