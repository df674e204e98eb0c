-- Recorded 2026-12-26 by 1eba503.
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE `jobs` (
  `id` INTEGER PRIMARY KEY,
  `queue` TEXT NOT NULL,
  `customer` TEXT,
  `priority` INTEGER NOT NULL DEFAULT 0,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `locked_until` TEXT,
  `processed_at` TEXT,
  `headers` TEXT NOT NULL DEFAULT '{}',
  `payload` BLOB
);
INSERT INTO jobs VALUES(1,'mails','ada',0,'2026-12-26 07:13:05.561211',2,NULL,'2026-12-26 07:13:05.945984','{}',X'646f6e65');
INSERT INTO jobs VALUES(2,'mails.dead','ada',0,'2026-12-26 07:13:05.622275',4,NULL,NULL,'{}',X'64656164');
INSERT INTO jobs VALUES(3,'mails','ada',0,'2027-01-25 07:13:06.242408',2,NULL,NULL,'{}',X'6661696c6564');
INSERT INTO jobs VALUES(4,'mails','ada',0,'2026-12-26 07:13:06.366753',2,'2027-01-25 07:13:07.000000',NULL,'{}',X'6c6561736564');
INSERT INTO jobs VALUES(5,'mails','ada',0,'2026-12-26 07:13:06.621722',2,'2026-12-26 07:13:17.000000',NULL,'{}',X'65787069726564');
INSERT INTO jobs VALUES(6,'mails','ada',0,'2027-01-25 07:13:06.873920',1,NULL,NULL,'{}',X'64656c61796564');
INSERT INTO jobs VALUES(7,'mails','Zoë',-1,'2026-12-26 07:13:06.966602',1,NULL,NULL,'{"note":"it''s \"é\""}',X'72656164792000ff275c0ac3a9');
CREATE TABLE `parcels` (
  `id` INTEGER PRIMARY KEY,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO parcels VALUES(1,'bob','2026-12-26 07:13:07.061599',1,X'7265616479');
INSERT INTO parcels VALUES(2,'eve','2027-01-25 07:13:07.134254',1,X'64656c61796564');
CREATE TABLE `dead_parcels` (
  `id` INTEGER PRIMARY KEY,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO dead_parcels VALUES(1,'ada','2026-12-26 07:13:05.803684',4,X'64656164');
CREATE INDEX `jobs_claim` ON `jobs` (`queue`, `priority`, `due`, `id`) WHERE `processed_at` IS NULL;
CREATE INDEX `parcels_claim` ON `parcels` (`due`, `id`);
COMMIT;
