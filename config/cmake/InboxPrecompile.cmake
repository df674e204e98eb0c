# inbox_precompile(TARGET [HEADER...])
# Precompiles libinbox's headers for a target that links inbox::actors, so that
# its sources compile about three times as fast. This covers "inbox/inbox.hpp",
# JSON, the jobs.hpp of each database that the target links directly, and any
# further headers, which are given as to target_precompile_headers.
function(inbox_precompile target)
  set(headers <iostream> <inbox/inbox.hpp> <inbox/job_queue.hpp>
    <inbox/values/detail/json_instances.hpp>)
  foreach(database IN ITEMS mysql postgres sqlite)
    set(is_linked "$<IN_LIST:inbox::${database},$<TARGET_PROPERTY:${target},LINK_LIBRARIES>>")
    list(APPEND headers "$<${is_linked}:<inbox/${database}/jobs.hpp$<ANGLE-R>>")
  endforeach()
  list(TRANSFORM headers REPLACE "^(<.*)>$" "\\1$<ANGLE-R>")
  list(TRANSFORM headers REPLACE ".+" "$<$<COMPILE_LANGUAGE:CXX>:\\0>")
  target_precompile_headers(${target} PRIVATE ${headers} ${ARGN})
endfunction()
