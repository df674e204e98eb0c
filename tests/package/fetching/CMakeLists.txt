# A project that fetches libinbox, as config/site/installing.md shows.
cmake_minimum_required(VERSION 4.4)
project(my_service LANGUAGES CXX)
add_executable(my_service main.cpp)

include(FetchContent)
FetchContent_Declare(inbox GIT_REPOSITORY "${LIBINBOX_URL}" GIT_TAG "${LIBINBOX_TAG}")
FetchContent_MakeAvailable(inbox)
target_link_libraries(my_service PRIVATE inbox::actors inbox::sqlite)
