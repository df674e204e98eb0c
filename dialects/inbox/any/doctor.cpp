#include "inbox/any/doctor.hpp"

#include "inbox/admin/doctor/diagnosis.hpp"

namespace inbox::any {

expected<findings> diagnose(const database& where, const subscription& queue,
                            const clock_source& clock) {
  return run_diagnosis(where, queue, clock);
}

} // namespace inbox::any
