"""Follow-ups and the batch writer, with tests/support/shared_writes.cpp."""

import json
import os
from collections import Counter

from fixture import ServerTest
from servers import IS_POOLED

CALLERS = 12
SERVICE = ("worker producer debouncer workflows signaller messenger replier "
           "relayer")


class SharedWrites(ServerTest):
    def test_each_write_is_stored_once(self):
        self.migrate('[outbox.receipts]\nexec = ["true"]')
        self.sql(f"GRANT INSERT ON inbox_outbox TO {self.user(SERVICE)}")
        self.assert_no_errors(self.run_program(
            os.environ["SHARED_WRITES"], self.url(SERVICE),
            *["--pooler"] * IS_POOLED))
        self.assertEqual(Counter(self.jobs("status", "origins")),
                         {"done": CALLERS, "pending": CALLERS})
        self.assertEqual(Counter(self.jobs("payload", "followers")),
                         {"plain": CALLERS, "unique": 1, "debounced": 1})
        names = [f"key{caller}" for caller in range(CALLERS)]
        self.assertCountEqual(self.sql("SELECT payload FROM inbox_outbox"),
                              names + ["direct"] * CALLERS)
        for name in names:
            state, = self.sql("SELECT payload FROM inbox_jobs "
                              "WHERE unique_key = %s", f"accounts/{name}")
            self.assertEqual(json.loads(state), {"cents": 1})
