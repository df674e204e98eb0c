-- Recorded 2027-01-04 by a76fbd40.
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
INSERT INTO jobs VALUES(1,'mails','ada',NULL,0,'2027-01-04 18:41:05.876736',2,NULL,'2027-01-04 18:41:06.239818','2027-01-04 18:41:05.876',NULL,NULL,'{}',X'646f6e65');
INSERT INTO jobs VALUES(2,'mails.dead','ada',NULL,0,'2027-01-04 18:41:05.953866',4,NULL,NULL,'2027-01-04 18:41:05.955',NULL,replace('2027-01-04T18:41:06Z attempt 1: no reason given\n2027-01-04T18:41:06Z attempt 2: no reason given\n2027-01-04T18:41:06Z attempt 3: no reason given\n','\n',char(10)),'{}',X'64656164');
INSERT INTO jobs VALUES(3,'mails','ada',NULL,0,'2027-02-03 18:41:06.351910',2,NULL,NULL,'2027-01-04 18:41:06.024','exit code 1',replace('2027-01-04T18:41:06Z attempt 1: exit code 1\n','\n',char(10)),'{}',X'6661696c6564');
INSERT INTO jobs VALUES(4,'mails','ada',NULL,0,'2027-01-04 18:41:06.641900',2,'2027-02-03 18:41:07.044322',NULL,'2027-01-04 18:41:06.642',NULL,NULL,'{}',X'6c6561736564');
INSERT INTO jobs VALUES(5,'mails','ada',NULL,0,'2027-01-04 18:41:06.822744',2,'2027-01-04 18:41:17.056448',NULL,'2027-01-04 18:41:06.823',NULL,NULL,'{}',X'65787069726564');
INSERT INTO jobs VALUES(6,'mails','ada',NULL,0,'2027-02-03 18:41:07.001909',1,NULL,NULL,'2027-01-04 18:41:07.002',NULL,NULL,'{}',X'64656c61796564');
INSERT INTO jobs VALUES(7,'mails','Zoë',NULL,-1,'2027-01-04 18:41:07.064142',1,NULL,NULL,'2027-01-04 18:41:07.064',NULL,NULL,'{"note":"it''s \"é\""}',X'72656164792000ff275c0ac3a9');
INSERT INTO jobs VALUES(8,'mails','ada','weekly',0,'2027-02-03 18:41:07.271608',1,NULL,NULL,'2027-01-04 18:41:07.271',NULL,NULL,'{}',X'756e69717565');
CREATE TABLE `parcels` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO parcels VALUES(2,'bob','2027-01-04 18:41:07.115352',1,X'7265616479');
INSERT INTO parcels VALUES(3,'eve','2027-02-03 18:41:07.178141',1,X'64656c61796564');
CREATE TABLE `dead_parcels` (
  `id` INTEGER PRIMARY KEY,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO dead_parcels VALUES(1,'ada','2027-01-04 18:41:06.091629',4,X'64656164');
CREATE TABLE `small_jobs` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `queue` TEXT NOT NULL,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `locked_until` TEXT,
  `headers` TEXT NOT NULL DEFAULT '{}',
  `payload` BLOB
);
INSERT INTO small_jobs VALUES(1,'exports','2027-01-04 18:41:07.358859',1,NULL,'{}',X'706175736564');
CREATE TABLE `inbox_control` (kind VARCHAR(20) NOT NULL, name VARCHAR(500) NOT NULL, value VARCHAR(255) NOT NULL, PRIMARY KEY (kind, name));
INSERT INTO inbox_control VALUES('pause','small_jobs exports','2027-01-04T18:41:07Z by user@host (scoped)');
INSERT INTO inbox_control VALUES('schedule','daily-report','2027-01-04T18:41:07.746829Z');
INSERT INTO inbox_control VALUES('schedule_mark','daily-report','-');
INSERT INTO inbox_control VALUES('schedule_cursor','small_jobs | reports | daily-report','2027-01-04T18:41:07.746829Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO inbox_control VALUES('schedule','nightly','2027-01-04T18:41:19.561813Z');
INSERT INTO inbox_control VALUES('schedule_mark','nightly','-');
INSERT INTO inbox_control VALUES('schedule_cursor','inbox_jobs | backups | nightly','2027-01-04T18:41:19.561813Z 1 1 4294967294* 8190* 127* UTC');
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
INSERT INTO outbox VALUES(1,'orders','2027-01-04 18:41:37.935133',1,NULL,'2027-01-04 18:41:08.006007','2027-01-04 18:41:07.935',NULL,'{"shop":"north","x-message-id":"c6e95f5e-dc25-4a82-9daf-5e111e0886b7"}',X'70726f636573736564');
INSERT INTO outbox VALUES(2,'orders','2027-01-04 18:41:37.938831',1,NULL,NULL,'2027-01-04 18:41:07.939',NULL,'{"shop":"north","x-message-id":"eb5e9890-cf33-44ec-b468-b92dc554bca8"}',X'77616974696e67');
CREATE TABLE seen_messages (
  message_id varchar(255) PRIMARY KEY,
  seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP);
INSERT INTO seen_messages VALUES('message-1','2027-01-04 18:41:07');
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
INSERT INTO inbox_jobs VALUES(1,'letters','done','done',0,1,'2027-01-04 18:41:08.373072',NULL,'2027-01-04 18:41:08.373072','2027-01-04 18:41:08.689939',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(2,'letters','failed','dead',0,3,'2027-01-04 18:41:08.443067',NULL,'2027-01-04 18:41:08.443067','2027-01-04 18:41:08.806186',NULL,'bob','{}',NULL,replace('2027-01-04T18:41:08Z attempt 1: no reason given\n2027-01-04T18:41:08Z attempt 2: no reason given\n2027-01-04T18:41:08Z attempt 3: no reason given\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(3,'letters','pending','failed',0,1,'2027-01-05 18:41:08.743056',NULL,'2027-01-04 18:41:08.522590',NULL,NULL,'eve','{}','exit code 1',replace('2027-01-04T18:41:08Z attempt 1: exit code 1\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(4,'letters','running','leased',0,1,'2027-01-04 18:41:08.940042','2027-02-03 18:41:10.004960','2027-01-04 18:41:08.940042',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(5,'letters','running','expired',0,1,'2027-01-04 18:41:09.216804','2027-01-04 18:41:20.021543','2027-01-04 18:41:09.216804',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(6,'letters','pending','unique',0,0,'2027-02-03 18:41:09.443069',NULL,'2027-01-04 18:41:09.443069',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(7,'letters','discarded','cancelled',0,1,'2027-01-04 18:41:09.504785',NULL,'2027-01-04 18:41:09.504785','2027-01-04 18:41:09.601451',NULL,NULL,'{}','cancelled',replace('2027-01-04T18:41:09Z attempt 1: cancelled\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(8,'letters','pending','behind',0,0,'2027-01-04 18:41:09.660139',NULL,'2027-01-04 18:41:09.660139',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(9,'letters','pending',replace('ready ''\\né','\n',char(10)),-1,0,'2027-01-04 18:41:09.719493',NULL,'2027-01-04 18:41:09.719493',NULL,NULL,'Zoë','{"note":"it''s \"é\""}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(10,'orders','pending','waiting',-1,0,'2027-02-03 18:41:09.988400',NULL,'2027-01-04 18:41:09.790819',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'60bc77576186722e53c68f1549cfe416',NULL);
INSERT INTO inbox_jobs VALUES(11,'orders','pending','early',-1,0,'2027-01-05 18:41:10.006760',NULL,'2027-01-04 18:41:09.790819',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'6fcacf91463c0dbfed3f2caaff6292eb',NULL);
INSERT INTO inbox_jobs VALUES(12,'orders','pending','parent',-1,0,'2037-01-01 18:41:10.037570',NULL,'2027-01-04 18:41:09.790819',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'fca68f56c317d511f1e5ce143093bfbf',NULL);
INSERT INTO inbox_jobs VALUES(13,'orders','pending','overdue',-1,0,'2027-01-05 18:41:10.020238',NULL,'2027-01-04 18:41:09.790819',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'3f0b6ee3c5da10a1fa7a3ecb2a288f5c',NULL);
INSERT INTO inbox_jobs VALUES(14,'orders','pending','failed',0,1,'2027-01-05 16:37:42.185677',NULL,'2027-01-04 18:41:09.790819',NULL,NULL,NULL,'{}','step "ship" threw: 13bb029a63639262b89def5e6834e308-46f06218e29ed3df',replace('2027-01-04T18:41:10Z attempt 1: step "ship" threw: 13bb029a63639262b89def5e6834e308-46f06218e29ed3df\n','\n',char(10)),NULL,NULL,'13bb029a63639262b89def5e6834e308',NULL);
INSERT INTO inbox_jobs VALUES(15,'orders','pending','asleep',-1,0,'2027-02-03 18:41:10.037547',NULL,'2027-01-04 18:41:09.790819',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'8d5cb26c9b5ebe0e921f638e47cef9e6',NULL);
INSERT INTO inbox_jobs VALUES(16,'orders','done','finished',0,1,'2027-01-04 18:41:09.790819',NULL,'2027-01-04 18:41:09.790819','2027-01-04 18:41:10.043555',NULL,NULL,'{}',NULL,NULL,'Zoë''s finished',NULL,'d9175f4633ab0822e96d5b3350766a58',NULL);
INSERT INTO inbox_jobs VALUES(17,'labels','done','done',0,1,'2027-01-04 18:41:10.026260',NULL,'2027-01-04 18:41:10.026260','2027-01-04 18:41:10.479622',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'cd4a2f9c60b270d87c45982079497aa3:0');
INSERT INTO inbox_jobs VALUES(18,'labels','discarded','dropped',0,1,'2027-01-04 18:41:10.026260',NULL,'2027-01-04 18:41:10.026260','2027-01-04 18:41:10.560967',NULL,NULL,'{}',NULL,replace('2027-01-04T18:41:10Z attempt 1: no reason given\n','\n',char(10)),NULL,NULL,NULL,'cd4a2f9c60b270d87c45982079497aa3:1');
INSERT INTO inbox_jobs VALUES(19,'labels','pending','snooze 1d',0,0,'2027-01-05 18:41:10.601112',NULL,'2027-01-04 18:41:10.026260',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'cd4a2f9c60b270d87c45982079497aa3:2');
INSERT INTO inbox_jobs VALUES(20,'labels','pending','snooze 30d',0,0,'2027-02-03 18:41:10.630254',NULL,'2027-01-04 18:41:10.026260',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'cd4a2f9c60b270d87c45982079497aa3:3');
INSERT INTO inbox_jobs VALUES(21,'books','pending','Hamlet',0,0,'2037-01-01 18:41:10.206897',NULL,'2027-01-04 18:41:10.206897',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'d72ffa0959cba257bffb44c5293adf44',NULL);
INSERT INTO inbox_jobs VALUES(22,'labels','done','done',0,1,'2027-01-04 18:41:10.206897',NULL,'2027-01-04 18:41:10.206897','2027-01-04 18:41:10.678450',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'6d2aa4abbabd3d48e5bb4bd45dd143c3:0');
INSERT INTO inbox_jobs VALUES(23,'labels','pending','snooze 1d',0,0,'2027-01-05 18:41:10.711329',NULL,'2027-01-04 18:41:10.206897',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'6d2aa4abbabd3d48e5bb4bd45dd143c3:1');
INSERT INTO inbox_jobs VALUES(24,'payments','pending','payment-1',0,0,'2027-01-04 18:41:10.994940',NULL,'2027-01-04 18:41:10.994940',NULL,NULL,NULL,'{"x-message-id":"payment-1","x-message-topic":"payments"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(25,'sagas','pending','declined',-1,0,'2027-01-05 18:41:11.808192',NULL,'2027-01-04 18:41:11.130938',NULL,'declined',NULL,'{}',NULL,NULL,NULL,NULL,'33efa1198eb8bef196443dd72b4b0f02',NULL);
INSERT INTO inbox_jobs VALUES(26,'sagas','pending','retrying',0,0,'2027-01-05 18:27:48.518798',NULL,'2027-01-04 18:41:11.205454',NULL,'retrying',NULL,'{}',NULL,NULL,NULL,NULL,'facf9d5d719c7bbbef29180d88c72728',NULL);
INSERT INTO inbox_jobs VALUES(27,'sagas','pending','racing',-1,0,'2037-01-01 18:41:11.833576',NULL,'2027-01-04 18:41:11.273726',NULL,'racing',NULL,'{}',NULL,NULL,NULL,NULL,'9020dc3fc7665d9236199e79e5071b2b',NULL);
INSERT INTO inbox_jobs VALUES(28,'sagas','pending','raced',-1,0,'2027-01-05 18:41:11.838850',NULL,'2027-01-04 18:41:11.343850',NULL,'raced',NULL,'{}',NULL,NULL,NULL,NULL,'529626a91420c3e583005c03aa6cf97c',NULL);
INSERT INTO inbox_jobs VALUES(29,'sagas','pending','cancelled',-1,0,'2027-01-04 18:41:18.654421',NULL,'2027-01-04 18:41:11.403054',NULL,'cancelled',NULL,'{}',NULL,NULL,NULL,NULL,'cee459e424915434a6af735f2a94c1c5',NULL);
INSERT INTO inbox_jobs VALUES(30,'sagas','pending','impatient',-1,0,'2027-01-05 18:41:11.866435',NULL,'2027-01-04 18:41:11.448239',NULL,'impatient',NULL,'{}',NULL,NULL,NULL,NULL,'8e472dfc2b5e6b7850b9109ea32e6062',NULL);
INSERT INTO inbox_jobs VALUES(31,'couriers','pending','impatient',0,0,'2027-01-04 18:41:11.845246',NULL,'2027-01-04 18:41:11.845246',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'628d951854398b65dff1f0cf8337aceb:0');
INSERT INTO inbox_jobs VALUES(32,'carts','pending','ada, lamp',-1,0,'2027-01-05 18:41:12.812053',NULL,'2027-01-04 18:41:12.361653',NULL,'ada',NULL,'{}',NULL,NULL,NULL,NULL,'c05be2e3367bfafaf68232969744dd54',NULL);
INSERT INTO inbox_jobs VALUES(33,'carts','pending','bob, lamp',-1,0,'2037-01-01 18:41:12.822970',NULL,'2027-01-04 18:41:12.493221',NULL,'bob',NULL,'{}',NULL,NULL,NULL,NULL,'83bc0b4a58a75c1fcf355422556e74ab',NULL);
INSERT INTO inbox_jobs VALUES(34,'carts','failed','sam',-1,1,'2027-01-04 18:41:12.652138',NULL,'2027-01-04 18:41:12.652138','2027-01-04 18:41:12.830556','sam',NULL,'{}','the value of message "next" does not decode: [json.exception.type_error.302] type must be string, but is number',replace('2027-01-04T18:41:12Z attempt 1: the value of message "next" does not decode: [json.exception.type_error.302] type must be string, but is number\n','\n',char(10)),NULL,NULL,'1b5dbcc7659c89eeacb1dea7aacee5ca',NULL);
INSERT INTO inbox_jobs VALUES(35,'carts','pending','eve',0,0,'2027-01-04 18:41:13.128221',NULL,'2027-01-04 18:41:13.128221',NULL,'eve',NULL,'{}',NULL,NULL,NULL,NULL,'a3169513f37f0d442d7e51a6a40b7ec6',NULL);
INSERT INTO inbox_jobs VALUES(36,'wallets','pending','{"items":"+Zoë''s coin"}',-1,0,'2037-01-01 18:41:14.062165',NULL,'2027-01-04 18:41:13.226159',NULL,'wallets/ada',NULL,'{}',NULL,NULL,NULL,NULL,'25684d5833d077eb963cc0854f66a830',NULL);
INSERT INTO inbox_jobs VALUES(37,'wallets','pending','{"items":"+coin"}',-1,0,'2027-01-04 18:41:14.187954',NULL,'2027-01-04 18:41:13.417050',NULL,'wallets/bob',NULL,'{}',NULL,NULL,NULL,NULL,'73c059d91bf3f3dd490cf4b3937cbf96',NULL);
INSERT INTO inbox_jobs VALUES(38,'wallets','pending','{"items":""}',-1,0,'2037-01-01 18:41:14.081812',NULL,'2027-01-04 18:41:13.477987',NULL,'wallets/tim',NULL,'{}',NULL,NULL,NULL,NULL,'696c56a4705385b3cd4da7da58b13720',NULL);
INSERT INTO inbox_jobs VALUES(39,'vaults','pending','{}',0,0,'2027-01-04 18:41:13.653331',NULL,'2027-01-04 18:41:13.653331',NULL,'vaults/sam',NULL,'{}',NULL,NULL,NULL,NULL,'0decdc25c4072cb1127bdab148c0c564',NULL);
INSERT INTO inbox_jobs VALUES(40,'wallets','pending','{"items":""}',-1,0,'2037-01-01 18:41:14.084963',NULL,'2027-01-04 18:41:13.706881',NULL,'wallets/sam',NULL,'{}',NULL,NULL,NULL,NULL,'6c695b3a847817cccec160e891cc3b6f',NULL);
INSERT INTO inbox_jobs VALUES(41,'inbox.signals','pending','{"id":"38","queue":"wallets","topic":"call","value":{"add":{"item":"timer 1"},"inbox.from":"timer of 38"}}',0,0,'2027-01-05 18:41:14.081812',NULL,'2027-01-04 18:41:14.081812',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(42,'inbox.signals','pending','{"id":"38","queue":"wallets","topic":"call","value":{"add":{"item":"timer 30"},"inbox.from":"timer of 38"}}',0,0,'2027-02-03 18:41:14.081812',NULL,'2027-01-04 18:41:14.081812',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(43,'wallets','pending','{}',0,0,'2027-01-04 18:41:14.413443',NULL,'2027-01-04 18:41:14.413443',NULL,'wallets/eve',NULL,'{}',NULL,NULL,NULL,NULL,'e55d89b5a79c80a637baa8be8ff2f11a',NULL);
INSERT INTO inbox_jobs VALUES(44,'metered','done','counted',0,1,'2027-01-04 18:41:14.785034',NULL,'2027-01-04 18:41:14.785034','2027-01-04 18:41:15.006768',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(45,'metered','pending','limited',0,0,'2027-01-04 18:41:15.212712',NULL,'2027-01-04 18:41:15.212712',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(46,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-05 18:41:16.962994',NULL,'2027-01-04 18:41:15.270584',NULL,'desks/timers',NULL,'{}',NULL,NULL,NULL,NULL,'b764bee7fb6cfe5c88df4662c7b13733',NULL);
INSERT INTO inbox_jobs VALUES(47,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-05 18:41:17.006934',NULL,'2027-01-04 18:41:15.612039',NULL,'desks/daily',NULL,'{}',NULL,NULL,NULL,NULL,'8678a91014c42dac594c512030ae50db',NULL);
INSERT INTO inbox_jobs VALUES(48,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-04 18:41:17.677354',NULL,'2027-01-04 18:41:15.660022',NULL,'desks/fast',NULL,'{}',NULL,NULL,NULL,NULL,'0a1d63f740cde67c16bc42160b8a7886',NULL);
INSERT INTO inbox_jobs VALUES(49,'annexes','pending','{}',0,0,'2027-01-04 18:41:15.714820',NULL,'2027-01-04 18:41:15.714820',NULL,'annexes/ada',NULL,'{}',NULL,NULL,NULL,NULL,'c68fd8154cb3847aa55ff2460182a97b',NULL);
INSERT INTO inbox_jobs VALUES(50,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-03 18:41:17.006705',NULL,'2027-01-04 18:41:15.784518',NULL,'desks/open',NULL,'{}',NULL,NULL,NULL,NULL,'0443975d7808d847d364d25885976203',NULL);
INSERT INTO inbox_jobs VALUES(51,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-05 18:41:17.027751',NULL,'2027-01-04 18:41:15.889797',NULL,'desks/overdue',NULL,'{}',NULL,NULL,NULL,NULL,'bfb80f7b0d025d400ae14749a34e202f',NULL);
INSERT INTO inbox_jobs VALUES(52,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-03 18:41:17.048307',NULL,'2027-01-04 18:41:15.964783',NULL,'desks/expiring',NULL,'{}',NULL,NULL,NULL,NULL,'2748ed35e129a588af48cc7c459c3c0e',NULL);
INSERT INTO inbox_jobs VALUES(53,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-03 18:41:17.054442',NULL,'2027-01-04 18:41:16.028986',NULL,'desks/unread',NULL,'{}',NULL,NULL,NULL,NULL,'f751ead57663acf7756f338facb72c29',NULL);
INSERT INTO inbox_jobs VALUES(54,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-03 18:41:17.061168',NULL,'2027-01-04 18:41:16.093246',NULL,'desks/job',NULL,'{}',NULL,NULL,NULL,NULL,'5a66af6f69e674e9d5f5ff79f12f4a50',NULL);
INSERT INTO inbox_jobs VALUES(55,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-05 18:41:17.061224',NULL,'2027-01-04 18:41:16.216789',NULL,'desks/late',NULL,'{}',NULL,NULL,NULL,NULL,'69dea2252dd5b01c5246569ceca9b500',NULL);
INSERT INTO inbox_jobs VALUES(56,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-03 18:41:17.067220',NULL,'2027-01-04 18:41:16.355605',NULL,'desks/finished',NULL,'{}',NULL,NULL,NULL,NULL,'4b6819c15e59cef30bd9c9e29accad2c',NULL);
INSERT INTO inbox_jobs VALUES(57,'visits','pending','holder',-1,0,'2027-02-03 18:41:16.981408',NULL,'2027-01-04 18:41:16.466799',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'bcf4621bc9bc2a393e5f349265ef5c66',NULL);
INSERT INTO inbox_jobs VALUES(58,'desks','pending','{"log":"+hold+hold+hold+hold+hold","promises":[{"id":"0208c3b3-1"},{"id":"0208c3b3-2"},{"id":"0208c3b3-3"},{"id":"0208c3b3-4"},{"id":"0208c3b3-5"}]}',-1,0,'2027-01-05 18:41:17.087671',NULL,'2027-01-04 18:41:16.554936',NULL,'desks/holder',NULL,'{}',NULL,NULL,NULL,NULL,'0208c3b3d7b3c57dfb4eb2d7d47294f5',NULL);
INSERT INTO inbox_jobs VALUES(59,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-05 18:41:17.088041',NULL,'2027-01-04 18:41:16.648776',NULL,'desks/agent',NULL,'{}',NULL,NULL,NULL,NULL,'118bc90d4779ddc867f76a6af3b794ca',NULL);
INSERT INTO inbox_jobs VALUES(60,'ledgers','pending','{"log":"+stored","promises":[]}',-1,0,'2037-01-01 18:41:17.076956',NULL,'2027-01-04 18:41:16.691672',NULL,'ledgers/ada',NULL,'{"inbox-state-version":"2"}',NULL,NULL,NULL,NULL,'bccf30413c22b92d1fcfef3d248ba2b2',NULL);
INSERT INTO inbox_jobs VALUES(61,'ledgers','pending','{"log":"+stored","promises":[]}',-1,0,'2027-01-04 18:41:22.594752',NULL,'2027-01-04 18:41:16.762266',NULL,'ledgers/bob',NULL,'{"inbox-state-version":"2"}','waits for other code since 2027-01-04T18:41:17.000000Z: its state has version 2, and the process that tried has 1; tried by #7c316cf9',NULL,NULL,NULL,'1e92cfb750d3b4683ed24c615f8f138a',NULL);
INSERT INTO inbox_jobs VALUES(62,'quotes','pending','job',0,0,'2027-01-04 18:41:17.061442',NULL,'2027-01-04 18:41:17.061442',NULL,NULL,NULL,'{"inbox-reply-to":"{\"call\":\"5a66af6f-1\",\"id\":\"54\",\"key\":\"desks/job\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(63,'quotes','pending','late',0,0,'2027-01-04 18:41:17.061442',NULL,'2027-01-04 18:41:17.061442',NULL,NULL,NULL,'{"inbox-reply-to":"{\"call\":\"69dea225-1\",\"id\":\"55\",\"key\":\"desks/late\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(64,'quotes','done','finished',0,1,'2027-01-04 18:41:17.067535',NULL,'2027-01-04 18:41:17.067535','2027-01-04 18:41:17.853982',NULL,NULL,'{"inbox-reply-to":"{\"call\":\"4b6819c1-1\",\"id\":\"56\",\"key\":\"desks/finished\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}"}',NULL,NULL,'<finished>',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(65,'quotes','pending','delegated',0,0,'2027-01-04 18:41:17.088319',NULL,'2027-01-04 18:41:17.088319',NULL,NULL,NULL,'{"inbox-reply-to":"{\"call\":\"118bc90d-2\",\"id\":\"59\",\"key\":\"desks/agent\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(66,'inbox.signals','pending','{"id":"56","queue":"desks","topic":"call","value":{"inbox.reply":{"call":"4b6819c1-1","text":"<finished>"}}}',0,0,'2027-01-04 18:41:17.853982',NULL,'2027-01-04 18:41:17.853982',NULL,'inbox.to:4ca3b0d541e493ac:1799088077853982e40fe9ffd2a7','64>desks/finished','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(67,'desks','pending','{}',0,0,'2027-01-04 18:41:18.105240',NULL,'2027-01-04 18:41:18.105240',NULL,'desks/reader',NULL,'{"traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01","tracestate":"shop=north"}',NULL,NULL,NULL,NULL,'6f464b82a4aa1422c8bc510fa6f0dc06',NULL);
INSERT INTO inbox_jobs VALUES(68,'notices','done','queued',0,1,'2027-01-04 18:41:18.201700',NULL,'2027-01-04 18:41:18.201700','2027-01-04 18:41:18.227649',NULL,NULL,'{"traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01","tracestate":"shop=north"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(69,'inbox.signals','pending','{"key":"desks/reader","queue":"desks","start":"{}","topic":"call","value":{"note":{"text":"queued"}}}',0,0,'2027-01-04 18:41:18.227649',NULL,'2027-01-04 18:41:18.227649',NULL,NULL,'desks/reader','{"traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01","tracestate":"shop=north"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(70,'charges','done','key',0,1,'2027-01-04 18:41:18.245',NULL,'1999-12-31 23:59:58.125','2027-01-04 18:41:18.376200',NULL,NULL,'{}',NULL,NULL,'job_charges_70_946684798125000',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(71,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "bob", "value": "desk"}',0,0,'2027-01-04 18:41:18.677',NULL,'2027-01-04 18:41:18.677',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(72,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "bob", "value": "lamp", "message_key": "first"}',0,0,'2027-01-04 18:41:18.693',NULL,'2027-01-04 18:41:18.693',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(73,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "joe", "value": "rug", "start": "joe"}',0,0,'2027-01-04 18:41:18.709',NULL,'2027-01-04 18:41:18.709',NULL,NULL,'joe','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(74,'inbox.signals','pending','{"queue": "sagas", "key": "racing", "signal": "yes", "value": "eve"}',0,0,'2027-01-04 18:41:18.722',NULL,'2027-01-04 18:41:18.722',NULL,NULL,'racing','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(75,'previews','pending','second',0,0,'2027-01-05 18:41:18.986549',NULL,'2027-01-04 18:41:18.784966',NULL,'due',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(76,'previews','pending','second',0,0,'2027-02-03 18:41:19.078718',NULL,'2027-01-04 18:41:18.842281',NULL,'debounced',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(77,'previews','pending','second',0,0,'2027-01-05 18:41:18.901704',NULL,'2027-01-04 18:41:18.901704',NULL,'throttled',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(78,'codes','pending','stale',0,0,'2027-01-04 18:41:19.240002',NULL,'2027-01-04 18:41:19.240002',NULL,NULL,NULL,'{"inbox-expires":"2027-01-05T18:41:19.240002Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(79,'codes','pending','fresh',0,0,'2027-01-04 18:41:19.292899',NULL,'2027-01-04 18:41:19.292899',NULL,NULL,NULL,'{"inbox-expires":"2027-02-03T18:41:19.292899Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(80,'tenants','pending','ada',0,0,'2027-01-04 18:41:19.364412',NULL,'2027-01-04 18:41:19.364412',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(81,'tenants','pending','ada',0,0,'2027-01-04 18:41:19.407709',NULL,'2027-01-04 18:41:19.407709',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(82,'tenants','pending','bob',0,0,'2027-01-04 18:41:19.457175',NULL,'2027-01-04 18:41:19.457175',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO inbox_fan_outs VALUES('cd4a2f9c60b270d87c45982079497aa3','fca68f56c317d511f1e5ce143093bfbf','labels',2,1799088070026260,'{"due_column":"run_at","group":"orders","id":12,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
INSERT INTO inbox_fan_outs VALUES('6d2aa4abbabd3d48e5bb4bd45dd143c3','d72ffa0959cba257bffb44c5293adf44','after',1,1799088070206897,'{"due_column":"run_at","group":"books","id":21,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
INSERT INTO inbox_fan_outs VALUES('628d951854398b65dff1f0cf8337aceb','8e472dfc2b5e6b7850b9109ea32e6062','courier',1,1799088071845246,'{"due_column":"run_at","group":"sagas","id":30,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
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
INSERT INTO inbox_children VALUES('cd4a2f9c60b270d87c45982079497aa3',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO inbox_children VALUES('cd4a2f9c60b270d87c45982079497aa3',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO inbox_children VALUES('cd4a2f9c60b270d87c45982079497aa3',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO inbox_children VALUES('cd4a2f9c60b270d87c45982079497aa3',3,'labels','inbox_jobs','20','unfinished',NULL);
INSERT INTO inbox_children VALUES('6d2aa4abbabd3d48e5bb4bd45dd143c3',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO inbox_children VALUES('6d2aa4abbabd3d48e5bb4bd45dd143c3',1,'labels','inbox_jobs','23','unfinished',NULL);
INSERT INTO inbox_children VALUES('628d951854398b65dff1f0cf8337aceb',0,'couriers','inbox_jobs','31','unfinished',NULL);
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
INSERT INTO inbox_steps VALUES('60bc77576186722e53c68f1549cfe416','step','charge','done',1,'"Zoë''s waiting"',1799088069932228,NULL,1799088069932283);
INSERT INTO inbox_steps VALUES('60bc77576186722e53c68f1549cfe416','signal','approved','waiting',2,NULL,1799088069986707,1801680069986707,NULL);
INSERT INTO inbox_steps VALUES('6fcacf91463c0dbfed3f2caaff6292eb','step','charge','done',1,'"Zoë''s early"',1799088069988406,NULL,1799088069988452);
INSERT INTO inbox_steps VALUES('6fcacf91463c0dbfed3f2caaff6292eb','sleep','rest','waiting',2,NULL,1799088070004696,1799174470004696,NULL);
INSERT INTO inbox_steps VALUES('fca68f56c317d511f1e5ce143093bfbf','step','charge','done',1,'"Zoë''s parent"',1799088069991689,NULL,1799088069991729);
INSERT INTO inbox_steps VALUES('3f0b6ee3c5da10a1fa7a3ecb2a288f5c','step','charge','done',1,'"Zoë''s overdue"',1799088070007509,NULL,1799088070007551);
INSERT INTO inbox_steps VALUES('13bb029a63639262b89def5e6834e308','step','charge','done',1,'"Zoë''s failed"',1799088070012587,NULL,1799088070012633);
INSERT INTO inbox_steps VALUES('3f0b6ee3c5da10a1fa7a3ecb2a288f5c','signal','approved','waiting',2,NULL,1799088070016782,1799174470016782,NULL);
INSERT INTO inbox_steps VALUES('fca68f56c317d511f1e5ce143093bfbf','children','labels','waiting',2,'4',1799088070016560,NULL,NULL);
INSERT INTO inbox_steps VALUES('8d5cb26c9b5ebe0e921f638e47cef9e6','step','charge','done',1,'"Zoë''s asleep"',1799088070020027,NULL,1799088070020061);
INSERT INTO inbox_steps VALUES('d9175f4633ab0822e96d5b3350766a58','step','charge','done',1,'"Zoë''s finished"',1799088070025788,NULL,1799088070025844);
INSERT INTO inbox_steps VALUES('8d5cb26c9b5ebe0e921f638e47cef9e6','sleep','rest','waiting',2,NULL,1799088070035766,1801680070035766,NULL);
INSERT INTO inbox_steps VALUES('d9175f4633ab0822e96d5b3350766a58','step','ship','done',2,'"d9175f4633ab0822e96d5b3350766a58-46f06218e29ed3df"',1799088070035906,NULL,1799088070035949);
INSERT INTO inbox_steps VALUES('6fcacf91463c0dbfed3f2caaff6292eb','signal','approved','done',0,'"ada"',1799088070146485,NULL,1799088070146485);
INSERT INTO inbox_steps VALUES('529626a91420c3e583005c03aa6cf97c','signal','no','done',0,'"ada"',1799088071524589,NULL,1799088071524589);
INSERT INTO inbox_steps VALUES('33efa1198eb8bef196443dd72b4b0f02','cancel','cancel','done',0,NULL,1799088071693219,NULL,NULL);
INSERT INTO inbox_steps VALUES('33efa1198eb8bef196443dd72b4b0f02','step','reserve','done',1,'null',1799088071707416,NULL,1799088071707479);
INSERT INTO inbox_steps VALUES('33efa1198eb8bef196443dd72b4b0f02','step','pay','failed',2,'{"code":42,"error":"Zoë''s card","tries":1}',1799088071794200,NULL,1799088071794250);
INSERT INTO inbox_steps VALUES('facf9d5d719c7bbbef29180d88c72728','cancel','cancel','done',0,NULL,1799088071801278,NULL,NULL);
INSERT INTO inbox_steps VALUES('facf9d5d719c7bbbef29180d88c72728','step','reserve','done',1,'null',1799088071806272,NULL,1799088071806302);
INSERT INTO inbox_steps VALUES('33efa1198eb8bef196443dd72b4b0f02','sleep','cool off','waiting',3,NULL,1799088071805804,1799174471805804,NULL);
INSERT INTO inbox_steps VALUES('facf9d5d719c7bbbef29180d88c72728','step','pay','retrying',2,'{"code":42,"error":"Zoë''s card","tries":1}',1799088071809229,1799173668515230,NULL);
INSERT INTO inbox_steps VALUES('9020dc3fc7665d9236199e79e5071b2b','cancel','cancel','done',0,NULL,1799088071812224,NULL,NULL);
INSERT INTO inbox_steps VALUES('529626a91420c3e583005c03aa6cf97c','cancel','cancel','done',0,NULL,1799088071819060,NULL,NULL);
INSERT INTO inbox_steps VALUES('9020dc3fc7665d9236199e79e5071b2b','step','reserve','done',1,'null',1799088071825560,NULL,1799088071825605);
INSERT INTO inbox_steps VALUES('529626a91420c3e583005c03aa6cf97c','step','reserve','done',1,'null',1799088071825664,NULL,1799088071825671);
INSERT INTO inbox_steps VALUES('cee459e424915434a6af735f2a94c1c5','cancel','cancel','cancelled',0,NULL,1799088071828229,NULL,1799088078654421);
INSERT INTO inbox_steps VALUES('8e472dfc2b5e6b7850b9109ea32e6062','cancel','cancel','done',0,NULL,1799088071828279,NULL,NULL);
INSERT INTO inbox_steps VALUES('9020dc3fc7665d9236199e79e5071b2b','any','decision','waiting',2,NULL,1799088071832244,NULL,NULL);
INSERT INTO inbox_steps VALUES('9020dc3fc7665d9236199e79e5071b2b','signal','yes','waiting',0,NULL,1799088071832244,NULL,NULL);
INSERT INTO inbox_steps VALUES('9020dc3fc7665d9236199e79e5071b2b','signal','no','waiting',0,NULL,1799088071832244,NULL,NULL);
INSERT INTO inbox_steps VALUES('529626a91420c3e583005c03aa6cf97c','any','decision','done',2,'"no"',1799088071833111,NULL,1799088071833370);
INSERT INTO inbox_steps VALUES('cee459e424915434a6af735f2a94c1c5','step','reserve','done',1,'null',1799088071833446,NULL,1799088071833469);
INSERT INTO inbox_steps VALUES('8e472dfc2b5e6b7850b9109ea32e6062','step','reserve','done',1,'null',1799088071833495,NULL,1799088071833500);
INSERT INTO inbox_steps VALUES('529626a91420c3e583005c03aa6cf97c','sleep','cool off','waiting',4,NULL,1799088071838598,1799174471838598,NULL);
INSERT INTO inbox_steps VALUES('cee459e424915434a6af735f2a94c1c5','any','decision','waiting',2,NULL,1799088071839824,NULL,NULL);
INSERT INTO inbox_steps VALUES('cee459e424915434a6af735f2a94c1c5','signal','yes','waiting',0,NULL,1799088071839824,NULL,NULL);
INSERT INTO inbox_steps VALUES('cee459e424915434a6af735f2a94c1c5','signal','no','waiting',0,NULL,1799088071839824,NULL,NULL);
INSERT INTO inbox_steps VALUES('8e472dfc2b5e6b7850b9109ea32e6062','children','courier','timed_out',2,'1: 0',1799088071843728,1799088071844728,1799088071864467);
INSERT INTO inbox_steps VALUES('8e472dfc2b5e6b7850b9109ea32e6062','sleep','cool off','waiting',3,NULL,1799088071866243,1799174471866243,NULL);
INSERT INTO inbox_steps VALUES('529626a91420c3e583005c03aa6cf97c','signal','yes','done',0,'"bob"',1799088072220602,NULL,1799088072220602);
INSERT INTO inbox_steps VALUES('c05be2e3367bfafaf68232969744dd54','mailbox','mailbox','done',4,NULL,1799088072361653,NULL,NULL);
INSERT INTO inbox_steps VALUES('83bc0b4a58a75c1fcf355422556e74ab','mailbox','mailbox','done',1,'items',1799088072493221,NULL,NULL);
INSERT INTO inbox_steps VALUES('1b5dbcc7659c89eeacb1dea7aacee5ca','mailbox','mailbox','done',2,NULL,1799088072652138,NULL,NULL);
INSERT INTO inbox_steps VALUES('c05be2e3367bfafaf68232969744dd54','restart','restart','done',0,'1',1799088072780007,NULL,1799088072780007);
INSERT INTO inbox_steps VALUES('c05be2e3367bfafaf68232969744dd54','message','next','done',1,'"rare"',1799088072780032,NULL,1799088072780051);
INSERT INTO inbox_steps VALUES('c05be2e3367bfafaf68232969744dd54','step','order','retrying',2,'{"code":23,"error":"c05be2e3367bfafaf68232969744dd54-6be60d7281a829f7-1","tries":1}',1799088072780057,1799174472780094,NULL);
INSERT INTO inbox_steps VALUES('83bc0b4a58a75c1fcf355422556e74ab','restart','restart','done',0,'1',1799088072821522,NULL,1799088072821522);
INSERT INTO inbox_steps VALUES('83bc0b4a58a75c1fcf355422556e74ab','message','next','waiting',1,'["items",1,false]',1799088072821539,NULL,NULL);
INSERT INTO inbox_steps VALUES('1b5dbcc7659c89eeacb1dea7aacee5ca','message','next','rejected',1,'0',1799088072821647,NULL,1799088072822552);
INSERT INTO inbox_steps VALUES('a3169513f37f0d442d7e51a6a40b7ec6','mailbox','mailbox','done',2,NULL,1799088073128221,NULL,NULL);
INSERT INTO inbox_steps VALUES('25684d5833d077eb963cc0854f66a830','mailbox','mailbox','done',3,'call',1799088073226159,NULL,NULL);
INSERT INTO inbox_steps VALUES('73c059d91bf3f3dd490cf4b3937cbf96','mailbox','mailbox','done',4,NULL,1799088073417050,NULL,NULL);
INSERT INTO inbox_steps VALUES('696c56a4705385b3cd4da7da58b13720','mailbox','mailbox','done',2,'call',1799088073477987,NULL,NULL);
INSERT INTO inbox_steps VALUES('0decdc25c4072cb1127bdab148c0c564','mailbox','mailbox','done',3,NULL,1799088073653331,NULL,NULL);
INSERT INTO inbox_steps VALUES('6c695b3a847817cccec160e891cc3b6f','mailbox','mailbox','done',2,'call',1799088073706881,NULL,NULL);
INSERT INTO inbox_steps VALUES('25684d5833d077eb963cc0854f66a830','restart','restart','done',0,'1',1799088074062165,NULL,1799088074062165);
INSERT INTO inbox_steps VALUES('25684d5833d077eb963cc0854f66a830','message','next','waiting',1,'["call",3,true]',1799088074062165,NULL,NULL);
INSERT INTO inbox_steps VALUES('73c059d91bf3f3dd490cf4b3937cbf96','restart','restart','done',0,'1',1799088074077533,NULL,1799088074077533);
INSERT INTO inbox_steps VALUES('73c059d91bf3f3dd490cf4b3937cbf96','message','next','waiting',1,'["call",1,true]',1799088074077533,NULL,NULL);
INSERT INTO inbox_steps VALUES('696c56a4705385b3cd4da7da58b13720','restart','restart','done',0,'1',1799088074081812,NULL,1799088074081812);
INSERT INTO inbox_steps VALUES('696c56a4705385b3cd4da7da58b13720','message','next','waiting',1,'["call",2,true]',1799088074081812,NULL,NULL);
INSERT INTO inbox_steps VALUES('6c695b3a847817cccec160e891cc3b6f','restart','restart','done',0,'1',1799088074084963,NULL,1799088074084963);
INSERT INTO inbox_steps VALUES('6c695b3a847817cccec160e891cc3b6f','message','next','waiting',1,'["call",2,true]',1799088074084963,NULL,NULL);
INSERT INTO inbox_steps VALUES('e55d89b5a79c80a637baa8be8ff2f11a','mailbox','mailbox','done',1,NULL,1799088074413443,NULL,NULL);
INSERT INTO inbox_steps VALUES('b764bee7fb6cfe5c88df4662c7b13733','mailbox','mailbox','done',5,'call',1799088075270584,NULL,NULL);
INSERT INTO inbox_steps VALUES('8678a91014c42dac594c512030ae50db','mailbox','mailbox','done',1,'call',1799088075612039,NULL,NULL);
INSERT INTO inbox_steps VALUES('0a1d63f740cde67c16bc42160b8a7886','mailbox','mailbox','done',1,'call',1799088075660022,NULL,NULL);
INSERT INTO inbox_steps VALUES('c68fd8154cb3847aa55ff2460182a97b','mailbox','mailbox','done',2,NULL,1799088075714820,NULL,NULL);
INSERT INTO inbox_steps VALUES('0443975d7808d847d364d25885976203','mailbox','mailbox','done',1,'call',1799088075784518,NULL,NULL);
INSERT INTO inbox_steps VALUES('bfb80f7b0d025d400ae14749a34e202f','mailbox','mailbox','done',1,'call',1799088075889797,NULL,NULL);
INSERT INTO inbox_steps VALUES('2748ed35e129a588af48cc7c459c3c0e','mailbox','mailbox','done',1,'call',1799088075964783,NULL,NULL);
INSERT INTO inbox_steps VALUES('f751ead57663acf7756f338facb72c29','mailbox','mailbox','done',1,'call',1799088076028986,NULL,NULL);
INSERT INTO inbox_steps VALUES('5a66af6f69e674e9d5f5ff79f12f4a50','mailbox','mailbox','done',1,'call',1799088076093246,NULL,NULL);
INSERT INTO inbox_steps VALUES('69dea2252dd5b01c5246569ceca9b500','mailbox','mailbox','done',1,'call',1799088076216789,NULL,NULL);
INSERT INTO inbox_steps VALUES('4b6819c15e59cef30bd9c9e29accad2c','mailbox','mailbox','done',1,'call',1799088076355605,NULL,NULL);
INSERT INTO inbox_steps VALUES('0208c3b3d7b3c57dfb4eb2d7d47294f5','mailbox','mailbox','done',5,'call',1799088076554936,NULL,NULL);
INSERT INTO inbox_steps VALUES('118bc90d4779ddc867f76a6af3b794ca','mailbox','mailbox','done',1,'call',1799088076648776,NULL,NULL);
INSERT INTO inbox_steps VALUES('bccf30413c22b92d1fcfef3d248ba2b2','mailbox','mailbox','done',1,'call',1799088076691672,NULL,NULL);
INSERT INTO inbox_steps VALUES('1e92cfb750d3b4683ed24c615f8f138a','mailbox','mailbox','done',2,'call',1799088076762266,NULL,NULL);
INSERT INTO inbox_steps VALUES('bcf4621bc9bc2a393e5f349265ef5c66','step','hold','done',1,'"inbox.reply:85c79dff69d07b6f from desks/holder"',1799088076921127,NULL,1799088076923704);
INSERT INTO inbox_steps VALUES('b764bee7fb6cfe5c88df4662c7b13733','restart','restart','done',0,'1',1799088076963607,NULL,1799088076963607);
INSERT INTO inbox_steps VALUES('b764bee7fb6cfe5c88df4662c7b13733','message','next','waiting',1,'["call",5,true]',1799088076963607,NULL,NULL);
INSERT INTO inbox_steps VALUES('b764bee7fb6cfe5c88df4662c7b13733','signal','inbox.timers','done',0,'{"entries":[{"due":1799174476940085,"kind":"timer","message":{"note":{"text":"due 1d"}},"name":"due","serial":1},{"due":1799174476940085,"kind":"timer","message":{"note":{"text":"overtaken 1d"}},"name":"overtaken","serial":2},{"due":1801680076940085,"kind":"timer","message":{"note":{"text":"later 30d"}},"name":"later","serial":3},{"due":1801680076940085,"kind":"timer","message":{"note":{"text":"replaced 30d"}},"name":"replaced","serial":4},{"due":1801680076940085,"kind":"timer","message":{"note":{"text":"cancelled 30d"}},"name":"cancelled","serial":5}],"last":5}',1799088076963607,NULL,1799088076963607);
INSERT INTO inbox_steps VALUES('bcf4621bc9bc2a393e5f349265ef5c66','signal','inbox.reply:85c79dff69d07b6f from desks/holder','waiting',2,NULL,1799088076963571,1801680076963571,NULL);
INSERT INTO inbox_steps VALUES('8678a91014c42dac594c512030ae50db','restart','restart','done',0,'1',1799088077007222,NULL,1799088077007222);
INSERT INTO inbox_steps VALUES('8678a91014c42dac594c512030ae50db','message','next','waiting',1,'["call",1,true]',1799088077007222,NULL,NULL);
INSERT INTO inbox_steps VALUES('8678a91014c42dac594c512030ae50db','signal','inbox.timers','done',0,'{"entries":[{"due":1799174476990129,"kind":"timer","message":{"tick":{"timer":"daily"}},"name":"daily","period":86400000000,"serial":1,"tick":1799174476990129}],"last":1}',1799088077007222,NULL,1799088077007222);
INSERT INTO inbox_steps VALUES('0a1d63f740cde67c16bc42160b8a7886','restart','restart','done',0,'6',1799088077657762,NULL,1799088077657762);
INSERT INTO inbox_steps VALUES('0a1d63f740cde67c16bc42160b8a7886','message','next','waiting',1,'["call",1,true]',1799088077657762,NULL,NULL);
INSERT INTO inbox_steps VALUES('0a1d63f740cde67c16bc42160b8a7886','signal','inbox.timers','done',0,'{"entries":[{"due":1799088077675423,"kind":"timer","message":{"tick":{"timer":"fast"}},"name":"fast","period":20000,"serial":1,"tick":1799088077675423}],"last":1}',1799088077657762,NULL,1799088077657762);
INSERT INTO inbox_steps VALUES('0443975d7808d847d364d25885976203','restart','restart','done',0,'1',1799088077007222,NULL,1799088077007222);
INSERT INTO inbox_steps VALUES('0443975d7808d847d364d25885976203','message','next','waiting',1,'["call",1,true]',1799088077007222,NULL,NULL);
INSERT INTO inbox_steps VALUES('0443975d7808d847d364d25885976203','signal','inbox.timers','done',0,'{"entries":[{"due":1801680076995977,"kind":"call","message":{"answered":{"call":"open"}},"serial":1}],"last":1}',1799088077007222,NULL,1799088077007222);
INSERT INTO inbox_steps VALUES('bfb80f7b0d025d400ae14749a34e202f','restart','restart','done',0,'1',1799088077028149,NULL,1799088077028149);
INSERT INTO inbox_steps VALUES('bfb80f7b0d025d400ae14749a34e202f','message','next','waiting',1,'["call",1,true]',1799088077028149,NULL,NULL);
INSERT INTO inbox_steps VALUES('bfb80f7b0d025d400ae14749a34e202f','signal','inbox.timers','done',0,'{"entries":[{"due":1799174477025431,"kind":"call","message":{"answered":{"call":"overdue"}},"serial":1}],"last":1}',1799088077028149,NULL,1799088077028149);
INSERT INTO inbox_steps VALUES('2748ed35e129a588af48cc7c459c3c0e','restart','restart','done',0,'1',1799088077048757,NULL,1799088077048757);
INSERT INTO inbox_steps VALUES('2748ed35e129a588af48cc7c459c3c0e','message','next','waiting',1,'["call",1,true]',1799088077048757,NULL,NULL);
INSERT INTO inbox_steps VALUES('2748ed35e129a588af48cc7c459c3c0e','signal','inbox.timers','done',0,'{"entries":[{"due":1801680077043305,"kind":"call","message":{"answered":{"call":"expiring"}},"serial":1}],"last":1}',1799088077048757,NULL,1799088077048757);
INSERT INTO inbox_steps VALUES('f751ead57663acf7756f338facb72c29','restart','restart','done',0,'1',1799088077054779,NULL,1799088077054779);
INSERT INTO inbox_steps VALUES('f751ead57663acf7756f338facb72c29','message','next','waiting',1,'["call",1,true]',1799088077054779,NULL,NULL);
INSERT INTO inbox_steps VALUES('f751ead57663acf7756f338facb72c29','signal','inbox.timers','done',0,'{"entries":[{"due":1801680077044219,"kind":"call","message":{"answered":{"call":"unread"}},"serial":1}],"last":1}',1799088077054779,NULL,1799088077054779);
INSERT INTO inbox_steps VALUES('5a66af6f69e674e9d5f5ff79f12f4a50','restart','restart','done',0,'1',1799088077061442,NULL,1799088077061442);
INSERT INTO inbox_steps VALUES('5a66af6f69e674e9d5f5ff79f12f4a50','message','next','waiting',1,'["call",1,true]',1799088077061442,NULL,NULL);
INSERT INTO inbox_steps VALUES('5a66af6f69e674e9d5f5ff79f12f4a50','signal','inbox.timers','done',0,'{"entries":[{"due":1801680077049754,"kind":"call","message":{"answered":{"call":"job"}},"serial":1}],"last":1}',1799088077061442,NULL,1799088077061442);
INSERT INTO inbox_steps VALUES('69dea2252dd5b01c5246569ceca9b500','restart','restart','done',0,'1',1799088077061442,NULL,1799088077061442);
INSERT INTO inbox_steps VALUES('69dea2252dd5b01c5246569ceca9b500','message','next','waiting',1,'["call",1,true]',1799088077061442,NULL,NULL);
INSERT INTO inbox_steps VALUES('69dea2252dd5b01c5246569ceca9b500','signal','inbox.timers','done',0,'{"entries":[{"due":1799174477050120,"kind":"call","message":{"answered":{"call":"late"}},"serial":1}],"last":1}',1799088077061442,NULL,1799088077061442);
INSERT INTO inbox_steps VALUES('4b6819c15e59cef30bd9c9e29accad2c','restart','restart','done',0,'1',1799088077067535,NULL,1799088077067535);
INSERT INTO inbox_steps VALUES('4b6819c15e59cef30bd9c9e29accad2c','message','next','waiting',1,'["call",1,true]',1799088077067535,NULL,NULL);
INSERT INTO inbox_steps VALUES('4b6819c15e59cef30bd9c9e29accad2c','signal','inbox.timers','done',0,'{"entries":[{"due":1801680077054887,"kind":"call","message":{"answered":{"call":"finished"}},"serial":1}],"last":1}',1799088077067535,NULL,1799088077067535);
INSERT INTO inbox_steps VALUES('bccf30413c22b92d1fcfef3d248ba2b2','restart','restart','done',0,'1',1799088077076956,NULL,1799088077076956);
INSERT INTO inbox_steps VALUES('bccf30413c22b92d1fcfef3d248ba2b2','message','next','waiting',1,'["call",1,true]',1799088077076956,NULL,NULL);
INSERT INTO inbox_steps VALUES('0208c3b3d7b3c57dfb4eb2d7d47294f5','restart','restart','done',0,'1',1799088077088319,NULL,1799088077088319);
INSERT INTO inbox_steps VALUES('0208c3b3d7b3c57dfb4eb2d7d47294f5','message','next','waiting',1,'["call",5,true]',1799088077088319,NULL,NULL);
INSERT INTO inbox_steps VALUES('0208c3b3d7b3c57dfb4eb2d7d47294f5','signal','inbox.timers','done',0,'{"entries":[{"due":1801680077071252,"kind":"promise","serial":1,"target":{"message":null,"message_tag":1058341870,"request_key":"held","sender":null}},{"due":1801680077071252,"kind":"promise","serial":2,"target":{"message":null,"message_tag":1058341870,"request_key":"","sender":{"call":"inbox.reply:85c79dff69d07b6f from desks/holder","id":"57","key":"","queue":"visits","table":"inbox_jobs"}}},{"due":1801680077071252,"kind":"promise","serial":3,"target":{"message":null,"message_tag":1058341870,"request_key":"","sender":{"call":"0443975d-1","id":"50","key":"desks/open","queue":"desks","table":"inbox_jobs"}}},{"due":1801680077071252,"kind":"promise","serial":4,"target":{"message":null,"message_tag":1058341870,"request_key":"","sender":{"call":"bfb80f7b-1","id":"51","key":"desks/overdue","queue":"desks","table":"inbox_jobs"}}},{"due":1799174477071252,"kind":"promise","serial":5,"target":{"message":null,"message_tag":1058341870,"request_key":"","sender":{"call":"2748ed35-1","id":"52","key":"desks/expiring","queue":"desks","table":"inbox_jobs"}}}],"last":5}',1799088077088319,NULL,1799088077088319);
INSERT INTO inbox_steps VALUES('118bc90d4779ddc867f76a6af3b794ca','restart','restart','done',0,'1',1799088077088319,NULL,1799088077088319);
INSERT INTO inbox_steps VALUES('118bc90d4779ddc867f76a6af3b794ca','message','next','waiting',1,'["call",1,true]',1799088077088319,NULL,NULL);
INSERT INTO inbox_steps VALUES('118bc90d4779ddc867f76a6af3b794ca','signal','inbox.timers','done',0,'{"entries":[{"due":1801680077074476,"kind":"promise","serial":1,"target":{"message":null,"message_tag":648485949,"request_key":"delegated","sender":null}},{"due":1799174477074476,"kind":"call","message":{"delegated":{}},"promise":1,"serial":2}],"last":2}',1799088077088319,NULL,1799088077088319);
INSERT INTO inbox_steps VALUES('1e92cfb750d3b4683ed24c615f8f138a','restart','restart','done',0,'1',1799088077104105,NULL,1799088077104105);
INSERT INTO inbox_steps VALUES('1e92cfb750d3b4683ed24c615f8f138a','message','next','waiting',1,'["call",1,true]',1799088077104105,NULL,NULL);
INSERT INTO inbox_steps VALUES('6f464b82a4aa1422c8bc510fa6f0dc06','mailbox','mailbox','done',3,NULL,1799088078105240,NULL,NULL);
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
INSERT INTO inbox_messages VALUES('c05be2e3367bfafaf68232969744dd54','',1,'first',NULL,NULL);
INSERT INTO inbox_messages VALUES('83bc0b4a58a75c1fcf355422556e74ab','',1,'first',NULL,NULL);
INSERT INTO inbox_messages VALUES('1b5dbcc7659c89eeacb1dea7aacee5ca','items',2,NULL,'"vase"','unused');
INSERT INTO inbox_messages VALUES('c05be2e3367bfafaf68232969744dd54','items',3,'unread','"Zo\u00eb''s desk"',NULL);
INSERT INTO inbox_messages VALUES('c05be2e3367bfafaf68232969744dd54','items',4,NULL,'"chair"',NULL);
INSERT INTO inbox_messages VALUES('a3169513f37f0d442d7e51a6a40b7ec6','items',1,NULL,'"end"','eve');
INSERT INTO inbox_messages VALUES('a3169513f37f0d442d7e51a6a40b7ec6','items',2,NULL,'"shelf"','successor');
INSERT INTO inbox_messages VALUES('0decdc25c4072cb1127bdab148c0c564','call',1,NULL,'{"inbox.from":"sent 1799088073653331","add": {"item": "key"}}','{}');
INSERT INTO inbox_messages VALUES('aside:b8ebdd1a680faea4','36',1799088074062165,NULL,'{"add": {"item": "forged"}}','{"key":"wallets/ada","reason":"its sender may have read this refusal: Zoë refuses it","request_key":"refused","topic":"call"}');
INSERT INTO inbox_messages VALUES('aside:b8ebdd1a680faea4','36',1799088074062166,NULL,'{"add": {"item": "fragile"}}','{"key":"wallets/ada","reason":"it broke","request_key":"thrown","topic":"call"}');
INSERT INTO inbox_messages VALUES('0decdc25c4072cb1127bdab148c0c564','call',2,NULL,'{"inbox.from":"sent 1799088074084963","add":{"item":"gold"},"inbox.from":["inbox_jobs","wallets","40"]}','{}');
INSERT INTO inbox_messages VALUES('0decdc25c4072cb1127bdab148c0c564','call',3,NULL,'{"inbox.from":"sent 1799088074084963","add":{"item":"forged"},"inbox.from":["inbox_jobs","wallets","40"]}','{}');
INSERT INTO inbox_messages VALUES('73c059d91bf3f3dd490cf4b3937cbf96','call',2,'unread','{"inbox.from":"sent 1799088074187954","add": {"item": "first"}}','{}');
INSERT INTO inbox_messages VALUES('73c059d91bf3f3dd490cf4b3937cbf96','call',4,NULL,'{"inbox.from":"sent 1799088074308947","add": {"item": "last"}}','{}');
INSERT INTO inbox_messages VALUES('e55d89b5a79c80a637baa8be8ff2f11a','call',1,NULL,'{"inbox.from":"sent 1799088074413443","add": {"item": "coin"}}','{}');
INSERT INTO inbox_messages VALUES('aside:b8ebdd1a680faea4','37',1799088074684586,NULL,'{"add": {"item": "postponed"}}','{"key":"wallets/bob","reason":"set aside by an operator","topic":"call"}');
INSERT INTO inbox_messages VALUES('c68fd8154cb3847aa55ff2460182a97b','call',1,NULL,'{"inbox.from":"sent 1799088075714820","note": {"text": "first"}}','{}');
INSERT INTO inbox_messages VALUES('c68fd8154cb3847aa55ff2460182a97b','call',2,NULL,'{"inbox.from":"sent 1799088077054779","inbox.from":{"call":"f751ead5-1","id":"53","key":"desks/unread","queue":"desks","table":"inbox_jobs"},"note":{"text":"unread"}}','{}');
INSERT INTO inbox_messages VALUES('0208c3b3d7b3c57dfb4eb2d7d47294f5','',1,'held','open',NULL);
INSERT INTO inbox_messages VALUES('118bc90d4779ddc867f76a6af3b794ca','',1,'delegated','open',NULL);
INSERT INTO inbox_messages VALUES('1e92cfb750d3b4683ed24c615f8f138a','call',2,NULL,'{"inbox.from":"sent 1799088077234619","note": {"text": "waiting"}}','{}');
INSERT INTO inbox_messages VALUES('6f464b82a4aa1422c8bc510fa6f0dc06','call',1,NULL,'{"inbox.from":"sent 1799088078105240","note": {"text": "first"}}','{}');
INSERT INTO inbox_messages VALUES('6f464b82a4aa1422c8bc510fa6f0dc06','call',2,NULL,'{"inbox.from":"sent 1799088078154737","note": {"text": "second"}}','{}');
INSERT INTO inbox_messages VALUES('6f464b82a4aa1422c8bc510fa6f0dc06','call',3,NULL,'{"inbox.from":"sent 1799088078198074 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01 shop=north","note":{"text":"traced"}}','{}');
CREATE TABLE `inbox_replies` (
  request_key VARCHAR(200) NOT NULL,
  actor_key VARCHAR /*! (1020) CHARACTER SET binary */ NOT NULL,
  job_table VARCHAR(255) NOT NULL,
  reply /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,
  error /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,
  error_code VARCHAR(32),
  expires_at BIGINT NOT NULL,
  nonce BIGINT NOT NULL,
  PRIMARY KEY (request_key, actor_key, job_table),
  UNIQUE (expires_at, nonce)
);
INSERT INTO inbox_replies VALUES('paid','wallets/ada','inbox_jobs','"+Zoë''s coin"',NULL,NULL,1799174474062165,-2404907663303847173);
INSERT INTO inbox_replies VALUES('refused','wallets/ada','inbox_jobs',NULL,'Zoë refuses it','constraint',1799174474062165,-2404907663303847174);
INSERT INTO inbox_replies VALUES('thrown','wallets/ada','inbox_jobs',NULL,'the message was set aside: it broke','handler_failed',1799174474062165,-2404907663303847175);
CREATE TABLE `inbox_processes` (
  id VARCHAR(64) NOT NULL PRIMARY KEY,
  seen_at BIGINT NOT NULL,
  status /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */ NOT NULL
);
INSERT INTO inbox_processes VALUES('b69c33da991ad9c30e4243cd2d3d8084',1799088079575052,'{"host":"host","pid":31115,"queues":[{"capacity":{"jobs":1,"limited_keys":0,"most_a_minute":0,"most_at_once":0,"ordered":false,"saturated":false},"group":"backups","nodes":[],"table":"inbox_jobs"}],"schedules":["nightly"],"started_at":1799088079574202,"version":"0.4.0"}');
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
INSERT INTO inbox_outbox VALUES(1,'shipments','Zoë','stored id','{"shop":"north","x-message-id":"49319fc9-76ad-4ab0-a8be-090342386820"}',0,'2027-01-04 18:41:10.861249',NULL,'2027-01-04 18:41:10.861249',NULL);
INSERT INTO inbox_outbox VALUES(2,'shipments',NULL,'derived id','{}',0,'2027-01-04 18:41:10.882',NULL,'1999-12-31 23:59:58.125',NULL);
CREATE TABLE `inbox_rates` (
  id BIGINT NOT NULL,
  stamp BIGINT NOT NULL,
  expected_stamp BIGINT NOT NULL,
  all_free_at BIGINT NOT NULL,
  prune_at BIGINT NOT NULL,
  free_at VARCHAR(255) NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (prune_at, id)
);
INSERT INTO inbox_rates VALUES(1485266625306384971,374748401093226367,0,1799088135469249,1799088142113355,'1799088135469249');
CREATE TABLE `inbox_ingested` (queue VARCHAR(330) NOT NULL, message VARCHAR(400) NOT NULL, seen_at BIGINT NOT NULL, PRIMARY KEY (queue, message), UNIQUE (seen_at, queue, message));
INSERT INTO inbox_ingested VALUES('inbox_jobs payments','payments payment-1',1799088070);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('jobs',8);
INSERT INTO sqlite_sequence VALUES('parcels',3);
INSERT INTO sqlite_sequence VALUES('small_jobs',2);
INSERT INTO sqlite_sequence VALUES('outbox',2);
INSERT INTO sqlite_sequence VALUES('inbox_jobs',82);
INSERT INTO sqlite_sequence VALUES('inbox_outbox',2);
CREATE INDEX `jobs_claim` ON `jobs` (`queue`, `priority`, `due`, `id`) WHERE `processed_at` IS NULL;
CREATE UNIQUE INDEX `jobs_unique` ON `jobs` (`unique_key`) WHERE `processed_at` IS NULL;
CREATE INDEX `parcels_claim` ON `parcels` (`due`, `id`);
CREATE INDEX `small_jobs_claim` ON `small_jobs` (`queue`, `due`, `id`);
CREATE INDEX `outbox_claim` ON `outbox` (`name`, `due`, `id`) WHERE `processed_at` IS NULL;
CREATE INDEX `inbox_jobs_claim` ON `inbox_jobs` (queue, priority, run_at, id) WHERE finished_at IS NULL;
CREATE INDEX `inbox_jobs_finished` ON `inbox_jobs` (queue, finished_at) WHERE finished_at IS NOT NULL;
CREATE INDEX `inbox_jobs_past_unique` ON `inbox_jobs` (unique_key) WHERE finished_at IS NOT NULL AND unique_key IS NOT NULL;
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
