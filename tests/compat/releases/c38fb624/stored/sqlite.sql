-- Recorded 2026-12-29 by c38fb624.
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
INSERT INTO jobs VALUES(1,'mails','ada',NULL,0,'2026-12-29 05:35:15.316196',2,NULL,'2026-12-29 05:35:16.076041','2026-12-29 05:35:15.316',NULL,NULL,'{}',X'646f6e65');
INSERT INTO jobs VALUES(2,'mails.dead','ada',NULL,0,'2026-12-29 05:35:15.471478',4,NULL,NULL,'2026-12-29 05:35:15.472',NULL,replace('2026-12-29T05:35:16Z attempt 1: no reason given\n2026-12-29T05:35:16Z attempt 2: no reason given\n2026-12-29T05:35:16Z attempt 3: no reason given\n','\n',char(10)),'{}',X'64656164');
INSERT INTO jobs VALUES(3,'mails','ada',NULL,0,'2027-01-28 05:35:16.458546',2,NULL,NULL,'2026-12-29 05:35:15.583','exit code 1',replace('2026-12-29T05:35:16Z attempt 1: exit code 1\n','\n',char(10)),'{}',X'6661696c6564');
INSERT INTO jobs VALUES(4,'mails','ada',NULL,0,'2026-12-29 05:35:16.794491',2,'2027-01-28 05:35:18.000000',NULL,'2026-12-29 05:35:16.795',NULL,NULL,'{}',X'6c6561736564');
INSERT INTO jobs VALUES(5,'mails','ada',NULL,0,'2026-12-29 05:35:17.330486',2,'2026-12-29 05:35:28.000000',NULL,'2026-12-29 05:35:17.331',NULL,NULL,'{}',X'65787069726564');
INSERT INTO jobs VALUES(6,'mails','ada',NULL,0,'2027-01-28 05:35:17.994199',1,NULL,NULL,'2026-12-29 05:35:17.994',NULL,NULL,'{}',X'64656c61796564');
INSERT INTO jobs VALUES(7,'mails','Zoë',NULL,-1,'2026-12-29 05:35:18.255384',1,NULL,NULL,'2026-12-29 05:35:18.260',NULL,NULL,'{"note":"it''s \"é\""}',X'72656164792000ff275c0ac3a9');
INSERT INTO jobs VALUES(8,'mails','ada','weekly',0,'2027-01-28 05:35:19.017882',1,NULL,NULL,'2026-12-29 05:35:19.019',NULL,NULL,'{}',X'756e69717565');
CREATE TABLE `parcels` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO parcels VALUES(2,'bob','2026-12-29 05:35:18.518516',1,X'7265616479');
INSERT INTO parcels VALUES(3,'eve','2027-01-28 05:35:18.776700',1,X'64656c61796564');
CREATE TABLE `dead_parcels` (
  `id` INTEGER PRIMARY KEY,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO dead_parcels VALUES(1,'ada','2026-12-29 05:35:15.715056',4,X'64656164');
CREATE TABLE `small_jobs` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `queue` TEXT NOT NULL,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `locked_until` TEXT,
  `headers` TEXT NOT NULL DEFAULT '{}',
  `payload` BLOB
);
INSERT INTO small_jobs VALUES(1,'exports','2026-12-29 05:35:19.284963',1,NULL,'{}',X'706175736564');
CREATE TABLE `inbox_control` (kind VARCHAR(20) NOT NULL, name VARCHAR(500) NOT NULL, value VARCHAR(255) NOT NULL, PRIMARY KEY (kind, name));
INSERT INTO inbox_control VALUES('pause','small_jobs exports','2026-12-29T05:35:19Z by user@host (scoped)');
INSERT INTO inbox_control VALUES('schedule','daily-report','2026-12-29T05:35:19.932140Z');
INSERT INTO inbox_control VALUES('schedule_mark','daily-report','-');
INSERT INTO inbox_control VALUES('schedule_cursor','small_jobs | reports | daily-report','2026-12-29T05:35:19.932140Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO inbox_control VALUES('schedule','nightly','2026-12-29T05:35:32.559932Z');
INSERT INTO inbox_control VALUES('schedule_mark','nightly','-');
INSERT INTO inbox_control VALUES('schedule_cursor','inbox_jobs | backups | nightly','2026-12-29T05:35:32.559932Z 1 1 4294967294* 8190* 127* UTC');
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
INSERT INTO outbox VALUES(1,'orders','2026-12-29 05:35:50.620772',1,NULL,'2026-12-29 05:35:20.887261','2026-12-29 05:35:20.621',NULL,'{"shop":"north","x-message-id":"e030997a-2087-4392-8f3d-f683e5f11aed"}',X'70726f636573736564');
INSERT INTO outbox VALUES(2,'orders','2026-12-29 05:35:50.625462',1,NULL,NULL,'2026-12-29 05:35:20.625',NULL,'{"shop":"north","x-message-id":"0093bec9-19cf-4b98-8323-2f707765c667"}',X'77616974696e67');
CREATE TABLE seen_messages (
  message_id varchar(255) PRIMARY KEY,
  seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP);
INSERT INTO seen_messages VALUES('message-1','2026-12-29 05:35:20');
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
INSERT INTO inbox_jobs VALUES(1,'letters','done','done',0,1,'2026-12-29 05:35:21.705188',NULL,'2026-12-29 05:35:21.705188','2026-12-29 05:35:22.792391',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(2,'letters','failed','dead',0,3,'2026-12-29 05:35:21.977548',NULL,'2026-12-29 05:35:21.977548','2026-12-29 05:35:22.996556',NULL,'bob','{}',NULL,replace('2026-12-29T05:35:22Z attempt 1: no reason given\n2026-12-29T05:35:22Z attempt 2: no reason given\n2026-12-29T05:35:22Z attempt 3: no reason given\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(3,'letters','pending','failed',0,1,'2026-12-30 05:35:23.069097',NULL,'2026-12-29 05:35:22.109532',NULL,NULL,'eve','{}','exit code 1',replace('2026-12-29T05:35:23Z attempt 1: exit code 1\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(4,'letters','running','leased',0,1,'2026-12-29 05:35:23.514743','2027-01-28 05:35:24.000000','2026-12-29 05:35:23.514743',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(5,'letters','running','expired',0,1,'2026-12-29 05:35:24.126704','2026-12-29 05:35:35.000000','2026-12-29 05:35:24.126704',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(6,'letters','pending','unique',0,0,'2027-01-28 05:35:24.706776',NULL,'2026-12-29 05:35:24.706776',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(7,'letters','discarded','cancelled',0,1,'2026-12-29 05:35:24.845488',NULL,'2026-12-29 05:35:24.845488','2026-12-29 05:35:24.933620',NULL,NULL,'{}','cancelled',replace('2026-12-29T05:35:24Z attempt 1: cancelled\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(8,'letters','pending','behind',0,0,'2026-12-29 05:35:25.057087',NULL,'2026-12-29 05:35:25.057087',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(9,'letters','pending',replace('ready ''\\né','\n',char(10)),-1,0,'2026-12-29 05:35:25.140541',NULL,'2026-12-29 05:35:25.140541',NULL,NULL,'Zoë','{"note":"it''s \"é\""}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(10,'orders','pending','waiting',-1,0,'2027-01-28 05:35:25.465103',NULL,'2026-12-29 05:35:25.233248',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'62bc9472a42c0c8d049c14d6d2585a04',NULL);
INSERT INTO inbox_jobs VALUES(11,'orders','pending','early',-1,0,'2026-12-30 05:35:25.563898',NULL,'2026-12-29 05:35:25.233248',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'ef25da739dec1f47913dc5f601e1abc5',NULL);
INSERT INTO inbox_jobs VALUES(12,'orders','pending','parent',-1,0,'2036-12-26 05:35:25.654303',NULL,'2026-12-29 05:35:25.233248',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'e7362a894c3d1a8ee548a9f6a447dd2e',NULL);
INSERT INTO inbox_jobs VALUES(13,'orders','pending','overdue',-1,0,'2026-12-30 05:35:25.563914',NULL,'2026-12-29 05:35:25.233248',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'92ec5f309da3d848468f4501e6525c50',NULL);
INSERT INTO inbox_jobs VALUES(14,'orders','pending','failed',0,1,'2026-12-30 03:31:57.729352',NULL,'2026-12-29 05:35:25.233248',NULL,NULL,NULL,'{}','step "ship" threw: b7928f34d064b3b58df04d5abb71714b-46f06218e29ed3df',replace('2026-12-29T05:35:25Z attempt 1: step "ship" threw: b7928f34d064b3b58df04d5abb71714b-46f06218e29ed3df\n','\n',char(10)),NULL,NULL,'b7928f34d064b3b58df04d5abb71714b',NULL);
INSERT INTO inbox_jobs VALUES(15,'orders','pending','asleep',-1,0,'2027-01-28 05:35:25.654272',NULL,'2026-12-29 05:35:25.233248',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'d90958e143b6b76822eb4cc615bec7e2',NULL);
INSERT INTO inbox_jobs VALUES(16,'orders','done','finished',0,1,'2026-12-29 05:35:25.233248',NULL,'2026-12-29 05:35:25.233248','2026-12-29 05:35:25.693509',NULL,NULL,'{}',NULL,NULL,'Zoë''s finished',NULL,'80e870e6a7976dc6a2b4eb7c6b44a44c',NULL);
INSERT INTO inbox_jobs VALUES(17,'labels','done','done',0,1,'2026-12-29 05:35:25.625621',NULL,'2026-12-29 05:35:25.625621','2026-12-29 05:35:26.300525',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'7addffc60207c6b5b6979d8137c99133:0');
INSERT INTO inbox_jobs VALUES(18,'labels','discarded','dropped',0,1,'2026-12-29 05:35:25.625621',NULL,'2026-12-29 05:35:25.625621','2026-12-29 05:35:26.371450',NULL,NULL,'{}',NULL,replace('2026-12-29T05:35:26Z attempt 1: no reason given\n','\n',char(10)),NULL,NULL,NULL,'7addffc60207c6b5b6979d8137c99133:1');
INSERT INTO inbox_jobs VALUES(19,'labels','pending','snooze 1d',0,0,'2026-12-30 05:35:26.450943',NULL,'2026-12-29 05:35:25.625621',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'7addffc60207c6b5b6979d8137c99133:2');
INSERT INTO inbox_jobs VALUES(20,'labels','pending','snooze 30d',0,0,'2027-01-28 05:35:26.512365',NULL,'2026-12-29 05:35:25.625621',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'7addffc60207c6b5b6979d8137c99133:3');
INSERT INTO inbox_jobs VALUES(21,'books','pending','Hamlet',0,0,'2036-12-26 05:35:26.010225',NULL,'2026-12-29 05:35:26.010225',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'11d99fee127221ae05c7593d2a60869c',NULL);
INSERT INTO inbox_jobs VALUES(22,'labels','done','done',0,1,'2026-12-29 05:35:26.010225',NULL,'2026-12-29 05:35:26.010225','2026-12-29 05:35:26.570350',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'3c151f4c7a5870eed2d8bc633532a8e7:0');
INSERT INTO inbox_jobs VALUES(23,'labels','pending','snooze 1d',0,0,'2026-12-30 05:35:26.668417',NULL,'2026-12-29 05:35:26.010225',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'3c151f4c7a5870eed2d8bc633532a8e7:1');
INSERT INTO inbox_jobs VALUES(24,'payments','pending','payment-1',0,0,'2026-12-29 05:35:27.151482',NULL,'2026-12-29 05:35:27.151482',NULL,NULL,NULL,'{"x-message-id":"payment-1","x-message-topic":"payments"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(25,'sagas','pending','declined',-1,0,'2026-12-30 05:35:28.186534',NULL,'2026-12-29 05:35:27.245252',NULL,'declined',NULL,'{}',NULL,NULL,NULL,NULL,'2d0b318a83d0a44f28cb77d2e741511f',NULL);
INSERT INTO inbox_jobs VALUES(26,'sagas','pending','retrying',0,0,'2026-12-30 05:22:04.928522',NULL,'2026-12-29 05:35:27.341237',NULL,'retrying',NULL,'{}',NULL,NULL,NULL,NULL,'6ce2f75a4aa18e652803161dea8e036c',NULL);
INSERT INTO inbox_jobs VALUES(27,'sagas','pending','racing',-1,0,'2036-12-26 05:35:28.222750',NULL,'2026-12-29 05:35:27.425428',NULL,'racing',NULL,'{}',NULL,NULL,NULL,NULL,'a748f4455dbcb0f2235edaf4cf88b18f',NULL);
INSERT INTO inbox_jobs VALUES(28,'sagas','pending','raced',-1,0,'2026-12-30 05:35:28.267926',NULL,'2026-12-29 05:35:27.513127',NULL,'raced',NULL,'{}',NULL,NULL,NULL,NULL,'5a8de5470b173a4792ebfef94eb60026',NULL);
INSERT INTO inbox_jobs VALUES(29,'sagas','pending','cancelled',-1,0,'2026-12-29 05:35:30.901212',NULL,'2026-12-29 05:35:27.602175',NULL,'cancelled',NULL,'{}',NULL,NULL,NULL,NULL,'e2d5e745b679c3f30f2af30a47a22cb3',NULL);
INSERT INTO inbox_jobs VALUES(30,'sagas','pending','impatient',-1,0,'2026-12-30 05:35:28.385178',NULL,'2026-12-29 05:35:27.696408',NULL,'impatient',NULL,'{}',NULL,NULL,NULL,NULL,'1417e1686e09738942c83215dbc7cb1e',NULL);
INSERT INTO inbox_jobs VALUES(31,'couriers','pending','impatient',0,0,'2026-12-29 05:35:28.284531',NULL,'2026-12-29 05:35:28.284531',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'b7665ca5acffcc749d8c9a98d5355ac6:0');
INSERT INTO inbox_jobs VALUES(32,'carts','pending','ada, lamp',-1,0,'2026-12-30 05:35:29.995840',NULL,'2026-12-29 05:35:29.241666',NULL,'ada',NULL,'{}',NULL,NULL,NULL,NULL,'f766e00242da074499f86cbbb382d4c9',NULL);
INSERT INTO inbox_jobs VALUES(33,'carts','pending','bob, lamp',-1,0,'2036-12-26 05:35:30.035387',NULL,'2026-12-29 05:35:29.365696',NULL,'bob',NULL,'{}',NULL,NULL,NULL,NULL,'7749ab1634fd2bf2a5c1c9896bbfdcc5',NULL);
INSERT INTO inbox_jobs VALUES(34,'carts','failed','sam',-1,1,'2026-12-29 05:35:29.589909',NULL,'2026-12-29 05:35:29.589909','2026-12-29 05:35:30.085443','sam',NULL,'{}','the value of message "next" does not decode: [json.exception.type_error.302] type must be string, but is number',replace('2026-12-29T05:35:30Z attempt 1: the value of message "next" does not decode: [json.exception.type_error.302] type must be string, but is number\n','\n',char(10)),NULL,NULL,'0b19746a559d816d5f6ca011c6b0d383',NULL);
INSERT INTO inbox_jobs VALUES(35,'carts','pending','eve',0,0,'2026-12-29 05:35:30.642584',NULL,'2026-12-29 05:35:30.642584',NULL,'eve',NULL,'{}',NULL,NULL,NULL,NULL,'b5a03f83392cfc12d646cd91bac13701',NULL);
INSERT INTO inbox_jobs VALUES(36,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "bob", "value": "desk"}',0,0,'2026-12-29 05:35:30.940',NULL,'2026-12-29 05:35:30.940',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(37,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "bob", "value": "lamp", "message_key": "first"}',0,0,'2026-12-29 05:35:30.966',NULL,'2026-12-29 05:35:30.966',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(38,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "joe", "value": "rug", "start": "joe"}',0,0,'2026-12-29 05:35:30.989',NULL,'2026-12-29 05:35:30.989',NULL,NULL,'joe','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(39,'inbox.signals','pending','{"queue": "sagas", "key": "racing", "signal": "yes", "value": "eve"}',0,0,'2026-12-29 05:35:31.014',NULL,'2026-12-29 05:35:31.014',NULL,NULL,'racing','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(40,'previews','pending','second',0,0,'2026-12-30 05:35:31.473399',NULL,'2026-12-29 05:35:31.115016',NULL,'due',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(41,'previews','pending','second',0,0,'2027-01-28 05:35:31.589308',NULL,'2026-12-29 05:35:31.237251',NULL,'debounced',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(42,'previews','pending','second',0,0,'2026-12-30 05:35:31.352629',NULL,'2026-12-29 05:35:31.352629',NULL,'throttled',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(43,'codes','pending','stale',0,0,'2026-12-29 05:35:31.824558',NULL,'2026-12-29 05:35:31.824558',NULL,NULL,NULL,'{"inbox-expires":"2026-12-30T05:35:31.824558Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(44,'codes','pending','fresh',0,0,'2026-12-29 05:35:31.933591',NULL,'2026-12-29 05:35:31.933591',NULL,NULL,NULL,'{"inbox-expires":"2027-01-28T05:35:31.933591Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(45,'tenants','pending','ada',0,0,'2026-12-29 05:35:32.046474',NULL,'2026-12-29 05:35:32.046474',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(46,'tenants','pending','ada',0,0,'2026-12-29 05:35:32.157580',NULL,'2026-12-29 05:35:32.157580',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(47,'tenants','pending','bob',0,0,'2026-12-29 05:35:32.292046',NULL,'2026-12-29 05:35:32.292046',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO inbox_fan_outs VALUES('7addffc60207c6b5b6979d8137c99133','e7362a894c3d1a8ee548a9f6a447dd2e','labels',2,1798522525625621,'{"due_column":"run_at","group":"orders","id":12,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
INSERT INTO inbox_fan_outs VALUES('3c151f4c7a5870eed2d8bc633532a8e7','11d99fee127221ae05c7593d2a60869c','after',1,1798522526010225,'{"due_column":"run_at","group":"books","id":21,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
INSERT INTO inbox_fan_outs VALUES('b7665ca5acffcc749d8c9a98d5355ac6','1417e1686e09738942c83215dbc7cb1e','courier',1,1798522528284531,'{"due_column":"run_at","group":"sagas","id":30,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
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
INSERT INTO inbox_children VALUES('7addffc60207c6b5b6979d8137c99133',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO inbox_children VALUES('7addffc60207c6b5b6979d8137c99133',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO inbox_children VALUES('7addffc60207c6b5b6979d8137c99133',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO inbox_children VALUES('7addffc60207c6b5b6979d8137c99133',3,'labels','inbox_jobs','20','unfinished',NULL);
INSERT INTO inbox_children VALUES('3c151f4c7a5870eed2d8bc633532a8e7',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO inbox_children VALUES('3c151f4c7a5870eed2d8bc633532a8e7',1,'labels','inbox_jobs','23','unfinished',NULL);
INSERT INTO inbox_children VALUES('b7665ca5acffcc749d8c9a98d5355ac6',0,'couriers','inbox_jobs','31','unfinished',NULL);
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
INSERT INTO inbox_steps VALUES('62bc9472a42c0c8d049c14d6d2585a04','step','charge','done',1,'"Zoë''s waiting"',1798522525404502,NULL,1798522525404572);
INSERT INTO inbox_steps VALUES('62bc9472a42c0c8d049c14d6d2585a04','signal','approved','waiting',2,NULL,1798522525412270,1801114525412270,NULL);
INSERT INTO inbox_steps VALUES('ef25da739dec1f47913dc5f601e1abc5','step','charge','done',1,'"Zoë''s early"',1798522525496134,NULL,1798522525496219);
INSERT INTO inbox_steps VALUES('e7362a894c3d1a8ee548a9f6a447dd2e','step','charge','done',1,'"Zoë''s parent"',1798522525508454,NULL,1798522525508521);
INSERT INTO inbox_steps VALUES('92ec5f309da3d848468f4501e6525c50','step','charge','done',1,'"Zoë''s overdue"',1798522525520413,NULL,1798522525520473);
INSERT INTO inbox_steps VALUES('b7928f34d064b3b58df04d5abb71714b','step','charge','done',1,'"Zoë''s failed"',1798522525535428,NULL,1798522525535483);
INSERT INTO inbox_steps VALUES('ef25da739dec1f47913dc5f601e1abc5','sleep','rest','waiting',2,NULL,1798522525556117,1798608925556117,NULL);
INSERT INTO inbox_steps VALUES('92ec5f309da3d848468f4501e6525c50','signal','approved','waiting',2,NULL,1798522525556403,1798608925556403,NULL);
INSERT INTO inbox_steps VALUES('e7362a894c3d1a8ee548a9f6a447dd2e','children','labels','waiting',2,'4',1798522525556305,NULL,NULL);
INSERT INTO inbox_steps VALUES('d90958e143b6b76822eb4cc615bec7e2','step','charge','done',1,'"Zoë''s asleep"',1798522525604531,NULL,1798522525604599);
INSERT INTO inbox_steps VALUES('80e870e6a7976dc6a2b4eb7c6b44a44c','step','charge','done',1,'"Zoë''s finished"',1798522525624505,NULL,1798522525624574);
INSERT INTO inbox_steps VALUES('d90958e143b6b76822eb4cc615bec7e2','sleep','rest','waiting',2,NULL,1798522525652545,1801114525652545,NULL);
INSERT INTO inbox_steps VALUES('80e870e6a7976dc6a2b4eb7c6b44a44c','step','ship','done',2,'"80e870e6a7976dc6a2b4eb7c6b44a44c-46f06218e29ed3df"',1798522525652963,NULL,1798522525653029);
INSERT INTO inbox_steps VALUES('ef25da739dec1f47913dc5f601e1abc5','signal','approved','done',0,'"ada"',1798522525872557,NULL,1798522525872557);
INSERT INTO inbox_steps VALUES('5a8de5470b173a4792ebfef94eb60026','signal','no','done',0,'"ada"',1798522527781581,NULL,1798522527781581);
INSERT INTO inbox_steps VALUES('2d0b318a83d0a44f28cb77d2e741511f','cancel','cancel','done',0,NULL,1798522527976093,NULL,NULL);
INSERT INTO inbox_steps VALUES('2d0b318a83d0a44f28cb77d2e741511f','step','reserve','done',1,'null',1798522527999912,NULL,1798522527999986);
INSERT INTO inbox_steps VALUES('2d0b318a83d0a44f28cb77d2e741511f','step','pay','failed',2,'{"code":42,"error":"Zoë''s card","tries":1}',1798522528124226,NULL,1798522528124290);
INSERT INTO inbox_steps VALUES('6ce2f75a4aa18e652803161dea8e036c','cancel','cancel','done',0,NULL,1798522528136201,NULL,NULL);
INSERT INTO inbox_steps VALUES('a748f4455dbcb0f2235edaf4cf88b18f','cancel','cancel','done',0,NULL,1798522528152231,NULL,NULL);
INSERT INTO inbox_steps VALUES('5a8de5470b173a4792ebfef94eb60026','cancel','cancel','done',0,NULL,1798522528165250,NULL,NULL);
INSERT INTO inbox_steps VALUES('e2d5e745b679c3f30f2af30a47a22cb3','cancel','cancel','cancelled',0,NULL,1798522528177593,NULL,1798522530901212);
INSERT INTO inbox_steps VALUES('2d0b318a83d0a44f28cb77d2e741511f','sleep','cool off','waiting',3,NULL,1798522528185124,1798608928185124,NULL);
INSERT INTO inbox_steps VALUES('6ce2f75a4aa18e652803161dea8e036c','step','reserve','done',1,'null',1798522528185293,NULL,1798522528185330);
INSERT INTO inbox_steps VALUES('a748f4455dbcb0f2235edaf4cf88b18f','step','reserve','done',1,'null',1798522528185407,NULL,1798522528185426);
INSERT INTO inbox_steps VALUES('5a8de5470b173a4792ebfef94eb60026','step','reserve','done',1,'null',1798522528185482,NULL,1798522528185504);
INSERT INTO inbox_steps VALUES('e2d5e745b679c3f30f2af30a47a22cb3','step','reserve','done',1,'null',1798522528185562,NULL,1798522528185578);
INSERT INTO inbox_steps VALUES('1417e1686e09738942c83215dbc7cb1e','cancel','cancel','done',0,NULL,1798522528208460,NULL,NULL);
INSERT INTO inbox_steps VALUES('6ce2f75a4aa18e652803161dea8e036c','step','pay','retrying',2,'{"code":42,"error":"Zoë''s card","tries":1}',1798522528220334,1798608124926349,NULL);
INSERT INTO inbox_steps VALUES('a748f4455dbcb0f2235edaf4cf88b18f','any','decision','waiting',2,NULL,1798522528220709,NULL,NULL);
INSERT INTO inbox_steps VALUES('a748f4455dbcb0f2235edaf4cf88b18f','signal','yes','waiting',0,NULL,1798522528220709,NULL,NULL);
INSERT INTO inbox_steps VALUES('a748f4455dbcb0f2235edaf4cf88b18f','signal','no','waiting',0,NULL,1798522528220709,NULL,NULL);
INSERT INTO inbox_steps VALUES('e2d5e745b679c3f30f2af30a47a22cb3','any','decision','waiting',2,NULL,1798522528220953,NULL,NULL);
INSERT INTO inbox_steps VALUES('e2d5e745b679c3f30f2af30a47a22cb3','signal','yes','waiting',0,NULL,1798522528220953,NULL,NULL);
INSERT INTO inbox_steps VALUES('e2d5e745b679c3f30f2af30a47a22cb3','signal','no','waiting',0,NULL,1798522528220953,NULL,NULL);
INSERT INTO inbox_steps VALUES('5a8de5470b173a4792ebfef94eb60026','any','decision','done',2,'"no"',1798522528220816,NULL,1798522528220894);
INSERT INTO inbox_steps VALUES('1417e1686e09738942c83215dbc7cb1e','step','reserve','done',1,'null',1798522528221034,NULL,1798522528221077);
INSERT INTO inbox_steps VALUES('5a8de5470b173a4792ebfef94eb60026','sleep','cool off','waiting',4,NULL,1798522528267350,1798608928267350,NULL);
INSERT INTO inbox_steps VALUES('1417e1686e09738942c83215dbc7cb1e','children','courier','timed_out',2,'1: 0',1798522528268077,1798522528269077,1798522528360005);
INSERT INTO inbox_steps VALUES('1417e1686e09738942c83215dbc7cb1e','sleep','cool off','waiting',3,NULL,1798522528380376,1798608928380376,NULL);
INSERT INTO inbox_steps VALUES('5a8de5470b173a4792ebfef94eb60026','signal','yes','done',0,'"bob"',1798522529105824,NULL,1798522529105824);
INSERT INTO inbox_steps VALUES('f766e00242da074499f86cbbb382d4c9','mailbox','mailbox','done',4,NULL,1798522529241666,NULL,NULL);
INSERT INTO inbox_steps VALUES('7749ab1634fd2bf2a5c1c9896bbfdcc5','mailbox','mailbox','done',1,'items',1798522529365696,NULL,NULL);
INSERT INTO inbox_steps VALUES('0b19746a559d816d5f6ca011c6b0d383','mailbox','mailbox','done',2,NULL,1798522529589909,NULL,NULL);
INSERT INTO inbox_steps VALUES('f766e00242da074499f86cbbb382d4c9','restart','restart','done',0,'1',1798522529900510,NULL,1798522529900510);
INSERT INTO inbox_steps VALUES('f766e00242da074499f86cbbb382d4c9','message','next','done',1,'"rare"',1798522529900571,NULL,1798522529900600);
INSERT INTO inbox_steps VALUES('f766e00242da074499f86cbbb382d4c9','step','order','retrying',2,'{"code":23,"error":"f766e00242da074499f86cbbb382d4c9-6be60d7281a829f7-1","tries":1}',1798522529900610,1798608929900685,NULL);
INSERT INTO inbox_steps VALUES('7749ab1634fd2bf2a5c1c9896bbfdcc5','restart','restart','done',0,'1',1798522530033336,NULL,1798522530033336);
INSERT INTO inbox_steps VALUES('7749ab1634fd2bf2a5c1c9896bbfdcc5','message','next','waiting',1,NULL,1798522530033405,NULL,NULL);
INSERT INTO inbox_steps VALUES('0b19746a559d816d5f6ca011c6b0d383','message','next','rejected',1,'0',1798522530078341,NULL,1798522530078983);
INSERT INTO inbox_steps VALUES('b5a03f83392cfc12d646cd91bac13701','mailbox','mailbox','done',2,NULL,1798522530642584,NULL,NULL);
CREATE TABLE `inbox_workflow_versions` (
  version INTEGER NOT NULL PRIMARY KEY
);
INSERT INTO inbox_workflow_versions VALUES(1);
CREATE TABLE `inbox_messages` (
  run_id VARCHAR(64) NOT NULL,
  topic VARCHAR(200) NOT NULL,
  ordinal BIGINT NOT NULL,
  message_key VARCHAR(200),
  body /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,
  start_payload /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,
  PRIMARY KEY (run_id, topic, ordinal),
  UNIQUE (run_id, message_key)
);
INSERT INTO inbox_messages VALUES('f766e00242da074499f86cbbb382d4c9','',1,'first',NULL,NULL);
INSERT INTO inbox_messages VALUES('7749ab1634fd2bf2a5c1c9896bbfdcc5','',1,'first',NULL,NULL);
INSERT INTO inbox_messages VALUES('0b19746a559d816d5f6ca011c6b0d383','items',2,NULL,'"vase"','unused');
INSERT INTO inbox_messages VALUES('f766e00242da074499f86cbbb382d4c9','items',3,'unread','"Zo\u00eb''s desk"',NULL);
INSERT INTO inbox_messages VALUES('f766e00242da074499f86cbbb382d4c9','items',4,NULL,'"chair"',NULL);
INSERT INTO inbox_messages VALUES('b5a03f83392cfc12d646cd91bac13701','items',1,NULL,'"end"','eve');
INSERT INTO inbox_messages VALUES('b5a03f83392cfc12d646cd91bac13701','items',2,NULL,'"shelf"','successor');
CREATE TABLE `inbox_processes` (
  id VARCHAR(64) NOT NULL PRIMARY KEY,
  seen_at BIGINT NOT NULL,
  status /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */ NOT NULL
);
INSERT INTO inbox_processes VALUES('b949ba2b3b70cd6a95cd4d08f3b32125',1798522532618352,'{"host":"host","pid":17506,"queues":[{"group":"backups","nodes":[],"table":"inbox_jobs"}],"schedules":["nightly"],"started_at":1798522532616657,"version":"0.2.0"}');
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
INSERT INTO inbox_outbox VALUES(1,'shipments','Zoë','stored id','{"shop":"north","x-message-id":"804969c9-e5c0-4112-a86b-3114774c07be"}',0,'2026-12-29 05:35:26.928822',NULL,'2026-12-29 05:35:26.928822',NULL);
INSERT INTO inbox_outbox VALUES(2,'shipments',NULL,'derived id','{}',0,'2026-12-29 05:35:26.967',NULL,'1999-12-31 23:59:58.125',NULL);
CREATE TABLE `inbox_ingested` (queue VARCHAR(330) NOT NULL, message VARCHAR(400) NOT NULL, seen_at BIGINT NOT NULL, PRIMARY KEY (queue, message), UNIQUE (seen_at, queue, message));
INSERT INTO inbox_ingested VALUES('inbox_jobs payments','payments payment-1',1798522527);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('jobs',8);
INSERT INTO sqlite_sequence VALUES('parcels',3);
INSERT INTO sqlite_sequence VALUES('small_jobs',2);
INSERT INTO sqlite_sequence VALUES('outbox',2);
INSERT INTO sqlite_sequence VALUES('inbox_jobs',47);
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
CREATE INDEX `inbox_jobs_turns` ON `inbox_jobs` (`queue`, `partition_key`, `priority`, `run_at`, `id`) WHERE `finished_at` IS NULL;
COMMIT;
