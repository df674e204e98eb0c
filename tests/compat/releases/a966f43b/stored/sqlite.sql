-- Recorded 2026-12-27 by a966f43b.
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
INSERT INTO jobs VALUES(1,'mails','ada',NULL,0,'2026-12-27 06:38:25.074455',2,NULL,'2026-12-27 06:38:25.480978','2026-12-27 06:38:25.074',NULL,NULL,'{}',X'646f6e65');
INSERT INTO jobs VALUES(2,'mails.dead','ada',NULL,0,'2026-12-27 06:38:25.145343',4,NULL,NULL,'2026-12-27 06:38:25.145',NULL,replace('2026-12-27T06:38:25Z attempt 1: no reason given\n2026-12-27T06:38:25Z attempt 2: no reason given\n2026-12-27T06:38:25Z attempt 3: no reason given\n','\n',char(10)),'{}',X'64656164');
INSERT INTO jobs VALUES(3,'mails','ada',NULL,0,'2027-01-26 06:38:25.607189',2,NULL,NULL,'2026-12-27 06:38:25.209','exit code 1',replace('2026-12-27T06:38:25Z attempt 1: exit code 1\n','\n',char(10)),'{}',X'6661696c6564');
INSERT INTO jobs VALUES(4,'mails','ada',NULL,0,'2026-12-27 06:38:25.859557',2,'2027-01-26 06:38:26.000000',NULL,'2026-12-27 06:38:25.859',NULL,NULL,'{}',X'6c6561736564');
INSERT INTO jobs VALUES(5,'mails','ada',NULL,0,'2026-12-27 06:38:26.076655',2,'2026-12-27 06:38:37.000000',NULL,'2026-12-27 06:38:26.076',NULL,NULL,'{}',X'65787069726564');
INSERT INTO jobs VALUES(6,'mails','ada',NULL,0,'2027-01-26 06:38:26.260148',1,NULL,NULL,'2026-12-27 06:38:26.260',NULL,NULL,'{}',X'64656c61796564');
INSERT INTO jobs VALUES(7,'mails','Zoë',NULL,-1,'2026-12-27 06:38:26.321983',1,NULL,NULL,'2026-12-27 06:38:26.322',NULL,NULL,'{"note":"it''s \"é\""}',X'72656164792000ff275c0ac3a9');
INSERT INTO jobs VALUES(8,'mails','ada','weekly',0,'2027-01-26 06:38:26.545406',1,NULL,NULL,'2026-12-27 06:38:26.545',NULL,NULL,'{}',X'756e69717565');
CREATE TABLE `parcels` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO parcels VALUES(2,'bob','2026-12-27 06:38:26.385470',1,X'7265616479');
INSERT INTO parcels VALUES(3,'eve','2027-01-26 06:38:26.465640',1,X'64656c61796564');
CREATE TABLE `dead_parcels` (
  `id` INTEGER PRIMARY KEY,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO dead_parcels VALUES(1,'ada','2026-12-27 06:38:25.279862',4,X'64656164');
CREATE TABLE `small_jobs` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `queue` TEXT NOT NULL,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `locked_until` TEXT,
  `headers` TEXT NOT NULL DEFAULT '{}',
  `payload` BLOB
);
INSERT INTO small_jobs VALUES(1,'exports','2026-12-27 06:38:26.602781',1,NULL,'{}',X'706175736564');
CREATE TABLE `inbox_control` (kind VARCHAR(20) NOT NULL, name VARCHAR(500) NOT NULL, value VARCHAR(255) NOT NULL, PRIMARY KEY (kind, name));
INSERT INTO inbox_control VALUES('pause','small_jobs exports','2026-12-27T06:38:26Z by user@host (scoped)');
INSERT INTO inbox_control VALUES('schedule','daily-report','2026-12-27T06:38:26.756658Z');
INSERT INTO inbox_control VALUES('schedule_mark','daily-report','-');
INSERT INTO inbox_control VALUES('schedule_cursor','small_jobs | reports | daily-report','2026-12-27T06:38:26.756658Z 1 1 4294967294* 8190* 127* UTC');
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
INSERT INTO outbox VALUES(1,'orders','2026-12-27 06:38:57.062930',1,NULL,'2026-12-27 06:38:27.144985','2026-12-27 06:38:27.063',NULL,'{"shop":"north","x-message-id":"5a4a5dc4-cbe7-4463-96f6-8c5ac65470a4"}',X'70726f636573736564');
INSERT INTO outbox VALUES(2,'orders','2026-12-27 06:38:57.083321',1,NULL,NULL,'2026-12-27 06:38:27.083',NULL,'{"shop":"north","x-message-id":"bdaf4f94-4fcb-4f0a-80fa-1a756e84de0d"}',X'77616974696e67');
CREATE TABLE seen_messages (
  message_id varchar(255) PRIMARY KEY,
  seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP);
INSERT INTO seen_messages VALUES('message-1','2026-12-27 06:38:27');
CREATE TABLE `inbox_jobs` (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  queue TEXT NOT NULL,
  status TEXT NOT NULL DEFAULT 'pending',
  payload TEXT NOT NULL DEFAULT '',
  priority INTEGER NOT NULL DEFAULT 0,
  attempts INTEGER NOT NULL DEFAULT 0,
  run_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  locked_until TEXT,
  created_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  finished_at TEXT,
  unique_key TEXT,
  partition_key TEXT,
  headers TEXT NOT NULL DEFAULT '{}',
  last_error TEXT,
  errors TEXT,
  result TEXT,
  progress TEXT,
  run_id TEXT,
  parent TEXT
);
INSERT INTO inbox_jobs VALUES(1,'letters','done','done',0,1,'2026-12-27 06:38:27.507532',NULL,'2026-12-27 06:38:27.507532','2026-12-27 06:38:27.818147',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(2,'letters','failed','dead',0,3,'2026-12-27 06:38:27.568556',NULL,'2026-12-27 06:38:27.568556','2026-12-27 06:38:27.953747',NULL,'bob','{}',NULL,replace('2026-12-27T06:38:27Z attempt 1: no reason given\n2026-12-27T06:38:27Z attempt 2: no reason given\n2026-12-27T06:38:27Z attempt 3: no reason given\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(3,'letters','pending','failed',0,1,'2026-12-28 06:38:27.938759',NULL,'2026-12-27 06:38:27.640321',NULL,NULL,'eve','{}','exit code 1',replace('2026-12-27T06:38:27Z attempt 1: exit code 1\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(4,'letters','running','leased',0,1,'2026-12-27 06:38:28.191434','2027-01-26 06:38:29.000000','2026-12-27 06:38:28.191434',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(5,'letters','running','expired',0,1,'2026-12-27 06:38:28.406487','2026-12-27 06:38:39.000000','2026-12-27 06:38:28.406487',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(6,'letters','pending','unique',0,0,'2027-01-26 06:38:28.655854',NULL,'2026-12-27 06:38:28.655854',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(7,'letters','discarded','cancelled',0,1,'2026-12-27 06:38:28.730817',NULL,'2026-12-27 06:38:28.730817','2026-12-27 06:38:28.816327',NULL,NULL,'{}','cancelled',replace('2026-12-27T06:38:28Z attempt 1: cancelled\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(8,'letters','pending','behind',0,0,'2026-12-27 06:38:28.905887',NULL,'2026-12-27 06:38:28.905887',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(9,'letters','pending',replace('ready ''\\né','\n',char(10)),-1,0,'2026-12-27 06:38:28.974370',NULL,'2026-12-27 06:38:28.974370',NULL,NULL,'Zoë','{"note":"it''s \"é\""}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(10,'orders','pending','waiting',0,0,'2027-01-26 06:38:29.165933',NULL,'2026-12-27 06:38:29.036966',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'4483917926483942866bf1b53a380b81',NULL);
INSERT INTO inbox_jobs VALUES(11,'orders','pending','early',0,0,'2026-12-28 06:38:29.283298',NULL,'2026-12-27 06:38:29.036966',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'28c467c78bf3370f31f4da1d8c253dc7',NULL);
INSERT INTO inbox_jobs VALUES(12,'orders','pending','parent',0,0,'2036-12-24 06:38:29.343519',NULL,'2026-12-27 06:38:29.036966',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'832a67836589294c82cdefd0fd4e8373',NULL);
INSERT INTO inbox_jobs VALUES(13,'orders','pending','overdue',0,0,'2026-12-28 06:38:29.283302',NULL,'2026-12-27 06:38:29.036966',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'19e63f00bdf23f6b7324656537d70986',NULL);
INSERT INTO inbox_jobs VALUES(14,'orders','pending','failed',0,1,'2026-12-28 04:35:01.448724',NULL,'2026-12-27 06:38:29.036966',NULL,NULL,NULL,'{}','step "ship" threw: 1d97a24203418ebab244cf1aae932174-46f06218e29ed3df',replace('2026-12-27T06:38:29Z attempt 1: step "ship" threw: 1d97a24203418ebab244cf1aae932174-46f06218e29ed3df\n','\n',char(10)),NULL,NULL,'1d97a24203418ebab244cf1aae932174',NULL);
INSERT INTO inbox_jobs VALUES(15,'orders','pending','asleep',0,0,'2027-01-26 06:38:29.283301',NULL,'2026-12-27 06:38:29.036966',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'001327a59895501ca04285ec88bb12af',NULL);
INSERT INTO inbox_jobs VALUES(16,'orders','done','finished',0,1,'2026-12-27 06:38:29.036966',NULL,'2026-12-27 06:38:29.036966','2026-12-27 06:38:29.367529',NULL,NULL,'{}',NULL,NULL,'Zoë''s finished',NULL,'7ebf3731774d613896cb6d0d5f048b21',NULL);
INSERT INTO inbox_jobs VALUES(17,'labels','done','done',0,1,'2026-12-27 06:38:29.323518',NULL,'2026-12-27 06:38:29.323518','2026-12-27 06:38:29.684475',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'0ffd7bfffcf28bcd2c8985545aec3377:0');
INSERT INTO inbox_jobs VALUES(18,'labels','discarded','dropped',0,1,'2026-12-27 06:38:29.323518',NULL,'2026-12-27 06:38:29.323518','2026-12-27 06:38:29.736738',NULL,NULL,'{}',NULL,replace('2026-12-27T06:38:29Z attempt 1: no reason given\n','\n',char(10)),NULL,NULL,NULL,'0ffd7bfffcf28bcd2c8985545aec3377:1');
INSERT INTO inbox_jobs VALUES(19,'labels','pending','snooze 1d',0,0,'2026-12-28 06:38:29.794560',NULL,'2026-12-27 06:38:29.323518',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'0ffd7bfffcf28bcd2c8985545aec3377:2');
INSERT INTO inbox_jobs VALUES(20,'labels','pending','snooze 30d',0,0,'2027-01-26 06:38:29.832267',NULL,'2026-12-27 06:38:29.323518',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'0ffd7bfffcf28bcd2c8985545aec3377:3');
INSERT INTO inbox_jobs VALUES(21,'books','pending','Hamlet',0,0,'2036-12-24 06:38:29.553401',NULL,'2026-12-27 06:38:29.553401',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'56db12cf3676df6a648d60792038629b',NULL);
INSERT INTO inbox_jobs VALUES(22,'labels','done','done',0,1,'2026-12-27 06:38:29.553401',NULL,'2026-12-27 06:38:29.553401','2026-12-27 06:38:29.866629',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'3a410ae70a01b476d83492b150409c52:0');
INSERT INTO inbox_jobs VALUES(23,'labels','pending','snooze 1d',0,0,'2026-12-28 06:38:29.922801',NULL,'2026-12-27 06:38:29.553401',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'3a410ae70a01b476d83492b150409c52:1');
INSERT INTO inbox_jobs VALUES(24,'payments','pending','payment-1',0,0,'2026-12-27 06:38:30.219936',NULL,'2026-12-27 06:38:30.219936',NULL,NULL,NULL,'{"x-message-id":"payment-1","x-message-topic":"payments"}',NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `inbox_fan_outs` (
  fan_out_key VARCHAR(32) NOT NULL,
  run_id VARCHAR(255) NOT NULL,
  name VARCHAR(255) NOT NULL,
  remaining BIGINT NOT NULL,
  added_us BIGINT NOT NULL,
  parent /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */ NOT NULL,
  PRIMARY KEY (fan_out_key),
  UNIQUE (run_id, name)
);
INSERT INTO inbox_fan_outs VALUES('0ffd7bfffcf28bcd2c8985545aec3377','832a67836589294c82cdefd0fd4e8373','labels',2,1798353509323518,'{"due_column":"run_at","group":"orders","id":12,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
INSERT INTO inbox_fan_outs VALUES('3a410ae70a01b476d83492b150409c52','56db12cf3676df6a648d60792038629b','after',1,1798353509553401,'{"due_column":"run_at","group":"books","id":21,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
CREATE TABLE `inbox_children` (
  fan_out_key VARCHAR(32) NOT NULL,
  ordinal BIGINT NOT NULL,
  queue VARCHAR(255) NOT NULL,
  job_table VARCHAR(255) NOT NULL,
  job_id /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */ NOT NULL,
  state VARCHAR(32) NOT NULL,
  outcome /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,
  PRIMARY KEY (fan_out_key, ordinal)
);
INSERT INTO inbox_children VALUES('0ffd7bfffcf28bcd2c8985545aec3377',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO inbox_children VALUES('0ffd7bfffcf28bcd2c8985545aec3377',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO inbox_children VALUES('0ffd7bfffcf28bcd2c8985545aec3377',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO inbox_children VALUES('0ffd7bfffcf28bcd2c8985545aec3377',3,'labels','inbox_jobs','20','unfinished',NULL);
INSERT INTO inbox_children VALUES('3a410ae70a01b476d83492b150409c52',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO inbox_children VALUES('3a410ae70a01b476d83492b150409c52',1,'labels','inbox_jobs','23','unfinished',NULL);
CREATE TABLE `inbox_steps` (
  run_id VARCHAR(64) NOT NULL,
  kind VARCHAR(16) NOT NULL,
  name VARCHAR(200) NOT NULL,
  state VARCHAR(16) NOT NULL,
  position INTEGER NOT NULL,
  result /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,
  started_at BIGINT NOT NULL,
  due_at BIGINT,
  ended_at BIGINT,
  PRIMARY KEY (run_id, kind, name)
);
INSERT INTO inbox_steps VALUES('4483917926483942866bf1b53a380b81','step','charge','done',1,'"Zoë''s waiting"',1798353509124370,NULL,1798353509124441);
INSERT INTO inbox_steps VALUES('4483917926483942866bf1b53a380b81','signal','approved','waiting',2,NULL,1798353509145381,1800945509145381,NULL);
INSERT INTO inbox_steps VALUES('28c467c78bf3370f31f4da1d8c253dc7','step','charge','done',1,'"Zoë''s early"',1798353509166432,NULL,1798353509166448);
INSERT INTO inbox_steps VALUES('832a67836589294c82cdefd0fd4e8373','step','charge','done',1,'"Zoë''s parent"',1798353509208488,NULL,1798353509208507);
INSERT INTO inbox_steps VALUES('19e63f00bdf23f6b7324656537d70986','step','charge','done',1,'"Zoë''s overdue"',1798353509216404,NULL,1798353509216423);
INSERT INTO inbox_steps VALUES('1d97a24203418ebab244cf1aae932174','step','charge','done',1,'"Zoë''s failed"',1798353509226512,NULL,1798353509226530);
INSERT INTO inbox_steps VALUES('001327a59895501ca04285ec88bb12af','step','charge','done',1,'"Zoë''s asleep"',1798353509251406,NULL,1798353509251429);
INSERT INTO inbox_steps VALUES('28c467c78bf3370f31f4da1d8c253dc7','sleep','rest','waiting',2,NULL,1798353509267366,1798439909267366,NULL);
INSERT INTO inbox_steps VALUES('19e63f00bdf23f6b7324656537d70986','signal','approved','waiting',2,NULL,1798353509267445,1798439909267445,NULL);
INSERT INTO inbox_steps VALUES('001327a59895501ca04285ec88bb12af','sleep','rest','waiting',2,NULL,1798353509267642,1800945509267642,NULL);
INSERT INTO inbox_steps VALUES('832a67836589294c82cdefd0fd4e8373','children','labels','waiting',2,'4',1798353509267422,NULL,NULL);
INSERT INTO inbox_steps VALUES('7ebf3731774d613896cb6d0d5f048b21','step','charge','done',1,'"Zoë''s finished"',1798353509283429,NULL,1798353509283450);
INSERT INTO inbox_steps VALUES('7ebf3731774d613896cb6d0d5f048b21','step','ship','done',2,'"7ebf3731774d613896cb6d0d5f048b21-46f06218e29ed3df"',1798353509343510,NULL,1798353509343530);
INSERT INTO inbox_steps VALUES('28c467c78bf3370f31f4da1d8c253dc7','signal','approved','done',0,'"ada"',1798353509458992,NULL,1798353509458992);
CREATE TABLE `inbox_workflow_versions` (
  version INTEGER NOT NULL PRIMARY KEY
);
INSERT INTO inbox_workflow_versions VALUES(1);
CREATE TABLE `inbox_outbox` (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  name TEXT NOT NULL,
  partition_key TEXT,
  payload TEXT NOT NULL DEFAULT '',
  headers TEXT NOT NULL DEFAULT '{}',
  attempts INTEGER NOT NULL DEFAULT 0,
  run_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  locked_until TEXT,
  created_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  last_error TEXT
);
INSERT INTO inbox_outbox VALUES(1,'shipments','Zoë','stored id','{"shop":"north","x-message-id":"39186d4b-e977-45ec-bc63-f0c4946ac947"}',0,'2026-12-27 06:38:30.082244',NULL,'2026-12-27 06:38:30.082244',NULL);
INSERT INTO inbox_outbox VALUES(2,'shipments',NULL,'derived id','{}',0,'2026-12-27 06:38:30.114',NULL,'1999-12-31 23:59:58.125',NULL);
CREATE TABLE `inbox_ingested` (queue VARCHAR(330) NOT NULL, message VARCHAR(400) NOT NULL, seen_at BIGINT NOT NULL, PRIMARY KEY (queue, message), UNIQUE (seen_at, queue, message));
INSERT INTO inbox_ingested VALUES('inbox_jobs payments','payments payment-1',1798353510);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('jobs',8);
INSERT INTO sqlite_sequence VALUES('parcels',3);
INSERT INTO sqlite_sequence VALUES('small_jobs',2);
INSERT INTO sqlite_sequence VALUES('outbox',2);
INSERT INTO sqlite_sequence VALUES('inbox_jobs',24);
INSERT INTO sqlite_sequence VALUES('inbox_outbox',2);
CREATE INDEX `jobs_claim` ON `jobs` (`queue`, `priority`, `due`, `id`) WHERE `processed_at` IS NULL;
CREATE UNIQUE INDEX `jobs_unique` ON `jobs` (`unique_key`) WHERE `processed_at` IS NULL;
CREATE INDEX `parcels_claim` ON `parcels` (`due`, `id`);
CREATE INDEX `small_jobs_claim` ON `small_jobs` (`queue`, `due`, `id`);
CREATE INDEX `outbox_claim` ON `outbox` (`name`, `due`, `id`) WHERE `processed_at` IS NULL;
CREATE INDEX `inbox_jobs_claim` ON `inbox_jobs` (queue, priority, run_at, id) WHERE finished_at IS NULL;
CREATE INDEX `inbox_jobs_finished` ON `inbox_jobs` (queue, finished_at) WHERE finished_at IS NOT NULL;
CREATE UNIQUE INDEX `inbox_jobs_unique` ON `inbox_jobs` (unique_key) WHERE unique_key IS NOT NULL AND finished_at IS NULL;
CREATE INDEX `inbox_jobs_key` ON `inbox_jobs` (queue, partition_key, id) WHERE partition_key IS NOT NULL AND finished_at IS NULL;
CREATE INDEX `inbox_jobs_leased` ON `inbox_jobs` (queue, locked_until) WHERE partition_key IS NOT NULL AND locked_until IS NOT NULL;
CREATE INDEX `inbox_jobs_libinbox_v1` ON `inbox_jobs` (partition_key) WHERE 0;
CREATE INDEX `inbox_outbox_claim` ON `inbox_outbox` (name, run_at, id);
CREATE INDEX `inbox_outbox_key` ON `inbox_outbox` (name, partition_key, id);
CREATE INDEX `inbox_outbox_leased` ON `inbox_outbox` (name, locked_until) WHERE locked_until IS NOT NULL;
CREATE INDEX `inbox_outbox_libinbox_v1` ON `inbox_outbox` (last_error) WHERE 0;
COMMIT;
