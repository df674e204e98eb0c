"""The most statements and row writes that each unit of work may take.

A unit includes its producer. Statements that begin or end a transaction, take a
named lock or change a setting do not count. MariaDB counts two writes for a row
that an upsert updates. Lower a bound with each gain, but leave room where the
sizes of batches vary.
"""

BOUNDS = {
    # (statements, row writes) on   Postgres   MariaDB    SQLite
    "enqueue in a transaction":    [(2, 1),    (2, 1),    (1, 1)],
    "send in a transaction":       [(2, 3),    (2, 1),    (9, 5)],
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
    "request with set_timer":      [(7, 6),    (11, 9),   (9, 6)],
    "request beside 1,000 timers": [(5, 2),    (10, 2),   (8, 2)],
    "request with send":           [(17, 11),  (28, 15),  (25, 11)],
    "request with ask":            [(34, 29),  (48, 41),  (45, 29)],
    "request of two processes":    [(5, 2),    (10, 2),   (8, 2)],
    "request by the database":     [(19, 10),  (26, 14),  (23, 10)],
}
