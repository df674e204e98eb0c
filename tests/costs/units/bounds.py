"""The most statements and row writes that each unit of work may take.

A unit includes its producer. Statements that begin or end a transaction, take a
named lock or change a setting do not count. MariaDB counts two writes for a row
that an upsert updates. Lower a bound with each gain, but leave room where the
sizes of batches vary.
"""

BOUNDS = {
    # (statements, row writes) on   Postgres   MariaDB    SQLite
    "enqueue in a transaction":    [(1, 1),    (2, 1),    (1, 1)],
    "send in a transaction":       [(3, 3),    (2, 1),    (5, 3)],
    "job, 500 at a time":          [(0.3, 3),  (0.4, 3),  (0.4, 3)],
    "job, one at a time":          [(3, 3),    (4, 3),    (4, 3)],
    "job with one attempt":        [(2.2, 3),  (3.2, 3),  (3.2, 3)],
    "transactional job":           [(3.2, 3),  (4.2, 3),  (3.2, 3)],
    "ordered job, 100 keys":       [(0.6, 3),  (1, 3),    (1, 3)],
    "ordered job, 10 keys":        [(1.5, 3),  (2.5, 3),  (3, 3)],
    "ordered job, 1 key":          [(2.2, 3),  (4.2, 3),  (4.2, 3)],
    "request":                     [(5, 2),    (10, 2),   (8, 2)],
    "request with a key":          [(7, 3),    (12, 3),   (10, 3)],
    "request with execute":        [(6, 3),    (11, 3),   (10, 3)],
    "request with set_timer":      [(6, 3),    (11, 4),   (9, 3)],
    "request beside 1,000 timers": [(5, 2),    (10, 2),   (8, 2)],
    "request with send":           [(16, 9),   (26, 11),  (24, 9)],
    "request with ask":            [(32, 22),  (44, 28),  (42, 22)],
    "request of two processes":    [(5, 2),    (10, 2),   (8, 2)],
    "request by the database":     [(17, 8),   (23, 10),  (22, 8)],
}
