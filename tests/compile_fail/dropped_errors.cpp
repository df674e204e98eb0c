// A caller that drops an error would commit its writes without their job.
#include "inbox/migrate.hpp"

#pragma GCC diagnostic error "-Wunused-result"

void start(const inbox::pool& database) {
#ifdef INBOX_REFUSED_CASES
  // refused: nodiscard
  inbox::migrate(database);
#endif
  (void)inbox::migrate(database);
}
