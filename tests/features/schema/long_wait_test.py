"""A build may take longer than the 30 seconds of any other statement."""

import unittest

import databases


class Postgres(databases.Postgres):
    def test_a_build_outlasts_the_clients_time_limit(self):
        self.migrate(databases.STANDARD)
        self.check_build_outlasts(32)


if __name__ == "__main__":
    unittest.main()
