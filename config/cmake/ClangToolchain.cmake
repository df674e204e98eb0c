# The toolchain file of the presets that build with clang. On its own, clang takes
# the standard library of the distribution's GCC, which may be older than that of
# the g++ in PATH.
execute_process(COMMAND g++ -print-libgcc-file-name
  OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
cmake_path(NORMAL_PATH gcc_folder)
set(CMAKE_CXX_COMPILER clang++-22 "--gcc-install-dir=${gcc_folder}")
