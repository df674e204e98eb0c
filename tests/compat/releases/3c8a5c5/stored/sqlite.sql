-- Recorded 2026-12-26 by 3c8a5c5.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE `jobs` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `queue` TEXT NOT NULL,
  `customer` TEXT,
  `unique_key` TEXT,
  `priority` INTEGER NOT NULL DEFAULT 0,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `locked_until` TEXT,
  `processed_at` TEXT,
  `created_at` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `last_error` TEXT,
  `history` TEXT,
  `headers` TEXT NOT NULL DEFAULT '{}',
  `payload` BLOB
);
INSERT INTO jobs VALUES(1,'mails','ada',NULL,0,'2026-12-26 07:13:08.465943',2,NULL,'2026-12-26 07:13:09.002385','2026-12-26 07:13:08.468',NULL,NULL,'{}',X'646f6e65');
INSERT INTO jobs VALUES(2,'mails.dead','ada',NULL,0,'2026-12-26 07:13:08.586030',4,NULL,NULL,'2026-12-26 07:13:08.586',NULL,replace('2026-12-26T07:13:09Z attempt 1: no reason given\n2026-12-26T07:13:09Z attempt 2: no reason given\n2026-12-26T07:13:09Z attempt 3: no reason given\n','\n',char(10)),'{}',X'64656164');
INSERT INTO jobs VALUES(3,'mails','ada',NULL,0,'2027-01-25 07:13:09.153706',2,NULL,NULL,'2026-12-26 07:13:08.656','exit code 1',replace('2026-12-26T07:13:09Z attempt 1: exit code 1\n','\n',char(10)),'{}',X'6661696c6564');
INSERT INTO jobs VALUES(4,'mails','ada',NULL,0,'2026-12-26 07:13:09.423357',2,'2027-01-25 07:13:10.000000',NULL,'2026-12-26 07:13:09.423',NULL,NULL,'{}',X'6c6561736564');
INSERT INTO jobs VALUES(5,'mails','ada',NULL,0,'2026-12-26 07:13:09.766796',2,'2026-12-26 07:13:20.000000',NULL,'2026-12-26 07:13:09.766',NULL,NULL,'{}',X'65787069726564');
INSERT INTO jobs VALUES(6,'mails','ada',NULL,0,'2027-01-25 07:13:10.100872',1,NULL,NULL,'2026-12-26 07:13:10.101',NULL,NULL,'{}',X'64656c61796564');
INSERT INTO jobs VALUES(7,'mails','Zoë',NULL,-1,'2026-12-26 07:13:10.219558',1,NULL,NULL,'2026-12-26 07:13:10.219',NULL,NULL,'{"note":"it''s \"é\""}',X'72656164792000ff275c0ac3a9');
INSERT INTO jobs VALUES(8,'mails','ada','weekly',0,'2027-01-25 07:13:10.575043',1,NULL,NULL,'2026-12-26 07:13:10.575',NULL,NULL,'{}',X'756e69717565');
CREATE TABLE `parcels` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO parcels VALUES(2,'bob','2026-12-26 07:13:10.354578',1,X'7265616479');
INSERT INTO parcels VALUES(3,'eve','2027-01-25 07:13:10.474523',1,X'64656c61796564');
CREATE TABLE `dead_parcels` (
  `id` INTEGER PRIMARY KEY,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO dead_parcels VALUES(1,'ada','2026-12-26 07:13:08.736303',4,X'64656164');
CREATE TABLE `small_jobs` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `queue` TEXT NOT NULL,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `locked_until` TEXT,
  `headers` TEXT NOT NULL DEFAULT '{}',
  `payload` BLOB
);
INSERT INTO small_jobs VALUES(1,'exports','2026-12-26 07:13:10.674670',1,NULL,'{}',X'706175736564');
CREATE TABLE `inbox_control` (kind VARCHAR(20) NOT NULL, name VARCHAR(500) NOT NULL, value VARCHAR(255) NOT NULL, PRIMARY KEY (kind, name));
INSERT INTO inbox_control VALUES('pause','small_jobs exports','2026-12-26T07:13:10Z by root@vm');
INSERT INTO inbox_control VALUES('schedule','daily-report','2026-12-26T07:13:10.889407Z');
CREATE TABLE `outbox` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `name` TEXT NOT NULL,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `locked_until` TEXT,
  `processed_at` TEXT,
  `created_at` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `last_error` TEXT,
  `headers` TEXT NOT NULL DEFAULT '{}',
  `payload` BLOB
);
INSERT INTO outbox VALUES(1,'orders','2026-12-26 07:13:41.242197',1,NULL,'2026-12-26 07:13:11.378921','2026-12-26 07:13:11.242',NULL,'{"shop":"north"}',X'70726f636573736564');
INSERT INTO outbox VALUES(2,'orders','2026-12-26 07:13:41.244510',1,NULL,NULL,'2026-12-26 07:13:11.244',NULL,'{"shop":"north"}',X'77616974696e67');
CREATE TABLE seen_messages (
  message_id varchar(255) PRIMARY KEY,
  seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP);
INSERT INTO seen_messages VALUES('message-1','2026-12-26 07:13:11');
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('jobs',8);
INSERT INTO sqlite_sequence VALUES('parcels',3);
INSERT INTO sqlite_sequence VALUES('small_jobs',2);
INSERT INTO sqlite_sequence VALUES('outbox',2);
CREATE INDEX `jobs_claim` ON `jobs` (`queue`, `priority`, `due`, `id`) WHERE `processed_at` IS NULL;
CREATE UNIQUE INDEX `jobs_unique` ON `jobs` (`unique_key`) WHERE `processed_at` IS NULL;
CREATE INDEX `parcels_claim` ON `parcels` (`due`, `id`);
CREATE INDEX `small_jobs_claim` ON `small_jobs` (`queue`, `due`, `id`);
CREATE INDEX `outbox_claim` ON `outbox` (`name`, `due`, `id`) WHERE `processed_at` IS NULL;
COMMIT;
