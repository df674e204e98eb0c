-- Recorded 2027-01-10 by e29676c8.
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
INSERT INTO jobs VALUES(1,'mails','ada',NULL,0,'2027-01-10 07:38:23.486904',2,NULL,'2027-01-10 07:38:24.016563','2027-01-10 07:38:23.487',NULL,NULL,'{}',X'646f6e65');
INSERT INTO jobs VALUES(2,'mails.dead','ada',NULL,0,'2027-01-10 07:38:23.564981',4,NULL,NULL,'2027-01-10 07:38:23.565',NULL,replace('2027-01-10T07:38:24Z attempt 1: no reason given\n2027-01-10T07:38:24Z attempt 2: no reason given\n2027-01-10T07:38:24Z attempt 3: no reason given\n','\n',char(10)),'{}',X'64656164');
INSERT INTO jobs VALUES(3,'mails','ada',NULL,0,'2027-02-09 07:38:24.188259',2,NULL,NULL,'2027-01-10 07:38:23.641','exit code 1',replace('2027-01-10T07:38:24Z attempt 1: exit code 1\n','\n',char(10)),'{}',X'6661696c6564');
INSERT INTO jobs VALUES(4,'mails','ada',NULL,0,'2027-01-10 07:38:24.471657',2,'2027-02-09 07:38:25.037492',NULL,'2027-01-10 07:38:24.472',NULL,NULL,'{}',X'6c6561736564');
INSERT INTO jobs VALUES(5,'mails','ada',NULL,0,'2027-01-10 07:38:24.738631',2,'2027-01-10 07:38:35.053643',NULL,'2027-01-10 07:38:24.739',NULL,NULL,'{}',X'65787069726564');
INSERT INTO jobs VALUES(6,'mails','ada',NULL,0,'2027-02-09 07:38:25.001422',1,NULL,NULL,'2027-01-10 07:38:25.001',NULL,NULL,'{}',X'64656c61796564');
INSERT INTO jobs VALUES(7,'mails','Zoë',NULL,-1,'2027-01-10 07:38:25.078250',1,NULL,NULL,'2027-01-10 07:38:25.078',NULL,NULL,'{"note":"it''s \"é\""}',X'72656164792000ff275c0ac3a9');
INSERT INTO jobs VALUES(8,'mails','ada','weekly',0,'2027-02-09 07:38:25.313864',1,NULL,NULL,'2027-01-10 07:38:25.314',NULL,NULL,'{}',X'756e69717565');
CREATE TABLE `parcels` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO parcels VALUES(2,'bob','2027-01-10 07:38:25.159615',1,X'7265616479');
INSERT INTO parcels VALUES(3,'eve','2027-02-09 07:38:25.236492',1,X'64656c61796564');
CREATE TABLE `dead_parcels` (
  `id` INTEGER PRIMARY KEY,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO dead_parcels VALUES(1,'ada','2027-01-10 07:38:23.726575',4,X'64656164');
CREATE TABLE `small_jobs` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `queue` TEXT NOT NULL,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `locked_until` TEXT,
  `headers` TEXT NOT NULL DEFAULT '{}',
  `payload` BLOB
);
INSERT INTO small_jobs VALUES(1,'exports','2027-01-10 07:38:25.399852',1,NULL,'{}',X'706175736564');
CREATE TABLE `inbox_control` (kind VARCHAR(20) NOT NULL, name VARCHAR(500) NOT NULL, value VARCHAR(255) NOT NULL, PRIMARY KEY (kind, name));
INSERT INTO inbox_control VALUES('pause','small_jobs exports','2027-01-10T07:38:25Z by user@host (scoped)');
INSERT INTO inbox_control VALUES('schedule','daily-report','2027-01-10T07:38:25.593624Z');
INSERT INTO inbox_control VALUES('schedule_mark','daily-report','-');
INSERT INTO inbox_control VALUES('schedule_cursor','small_jobs | reports | daily-report','2027-01-10T07:38:25.593624Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO inbox_control VALUES('schedule','digest-all','2027-01-10T06:30:00.000000Z');
INSERT INTO inbox_control VALUES('schedule_mark','digest-all','2027-01-10T06:30:00.000000Z');
INSERT INTO inbox_control VALUES('schedule_cursor','inbox_jobs | digests | digest-all','2027-01-10T06:30:00.000000Z 1 4097* 4294967294* 8190* 127* Asia/Kolkata');
INSERT INTO inbox_control VALUES('schedule','digest-once','2027-01-10T00:00:00.000000Z');
INSERT INTO inbox_control VALUES('schedule_mark','digest-once','2027-01-10T00:00:00.000000Z');
INSERT INTO inbox_control VALUES('schedule_cursor','inbox_jobs | digests | digest-once','2027-01-10T00:00:00.000000Z 1 1 4294967294* 8190* 127* Etc/Universal');
INSERT INTO inbox_control VALUES('schedule','nightly','2027-01-10T07:38:46.169941Z');
INSERT INTO inbox_control VALUES('schedule_mark','nightly','-');
INSERT INTO inbox_control VALUES('schedule_cursor','inbox_jobs | backups | nightly','2027-01-10T07:38:46.169941Z 1 1 4294967294* 8190* 127* UTC');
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
INSERT INTO outbox VALUES(1,'orders','2027-01-10 07:38:55.819922',1,NULL,'2027-01-10 07:38:25.905436','2027-01-10 07:38:25.820',NULL,'{"shop":"north","x-message-id":"6d83f4da-5773-4caa-83e7-520763ba5650"}',X'70726f636573736564');
INSERT INTO outbox VALUES(2,'orders','2027-01-10 07:38:55.820507',1,NULL,NULL,'2027-01-10 07:38:25.820',NULL,'{"shop":"north","x-message-id":"d7a4f8f8-7f07-4d54-ac93-db8bb3ea966d"}',X'77616974696e67');
CREATE TABLE seen_messages (
  message_id varchar(255) PRIMARY KEY,
  seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP);
INSERT INTO seen_messages VALUES('message-1','2027-01-10 07:38:25');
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
INSERT INTO inbox_jobs VALUES(1,'letters','done','done',0,1,'2027-01-10 07:38:26.560764',NULL,'2027-01-10 07:38:26.560764','2027-01-10 07:38:27.007285',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(2,'letters','failed','dead',0,3,'2027-01-10 07:38:26.645015',NULL,'2027-01-10 07:38:26.645015','2027-01-10 07:38:27.123816',NULL,'bob','{}',NULL,replace('2027-01-10T07:38:27Z attempt 1: no reason given\n2027-01-10T07:38:27Z attempt 2: no reason given\n2027-01-10T07:38:27Z attempt 3: no reason given\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(3,'letters','pending','failed',0,1,'2027-01-11 07:38:27.099682',NULL,'2027-01-10 07:38:26.733380',NULL,NULL,'eve','{}','exit code 1',replace('2027-01-10T07:38:27Z attempt 1: exit code 1\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(4,'letters','running','leased',0,1,'2027-01-10 07:38:27.428861','2027-02-09 07:38:28.038105','2027-01-10 07:38:27.428861',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(5,'letters','running','expired',0,1,'2027-01-10 07:38:27.781449','2027-01-10 07:38:38.060352','2027-01-10 07:38:27.781449',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(6,'letters','pending','unique',0,0,'2027-02-09 07:38:28.140308',NULL,'2027-01-10 07:38:28.140308',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(7,'letters','discarded','cancelled',0,1,'2027-01-10 07:38:28.227075',NULL,'2027-01-10 07:38:28.227075','2027-01-10 07:38:28.314930',NULL,NULL,'{}','cancelled',replace('2027-01-10T07:38:28Z attempt 1: cancelled\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(8,'letters','pending','behind',0,0,'2027-01-10 07:38:28.416043',NULL,'2027-01-10 07:38:28.416043',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(9,'letters','pending',replace('ready ''\\né','\n',char(10)),-1,0,'2027-01-10 07:38:28.502564',NULL,'2027-01-10 07:38:28.502564',NULL,NULL,'Zoë','{"note":"it''s \"é\""}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(10,'orders','pending','waiting',-1,0,'2027-02-09 07:38:29.003247',NULL,'2027-01-10 07:38:28.595811',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'6882cc2124c42c5867dbbc85d027d66b',NULL);
INSERT INTO inbox_jobs VALUES(11,'orders','pending','early',-1,0,'2027-01-11 07:38:29.011754',NULL,'2027-01-10 07:38:28.595811',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'470baee2b995f4a9a5146c6cce0c3420',NULL);
INSERT INTO inbox_jobs VALUES(12,'orders','pending','parent',-1,0,'2037-01-07 07:38:29.027890',NULL,'2027-01-10 07:38:28.595811',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'a80c47025cbc6da902da6a027b4656ec',NULL);
INSERT INTO inbox_jobs VALUES(13,'orders','pending','overdue',-1,0,'2027-01-11 07:38:29.039949',NULL,'2027-01-10 07:38:28.595811',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'9761fda3763f4c420052e2d60de6d621',NULL);
INSERT INTO inbox_jobs VALUES(14,'orders','pending','failed',0,1,'2027-01-11 05:35:01.205408',NULL,'2027-01-10 07:38:28.595811',NULL,NULL,NULL,'{}','step "ship" threw: dda059623a47c074df854cfe7538d43f-46f06218e29ed3df',replace('2027-01-10T07:38:29Z attempt 1: step "ship" threw: dda059623a47c074df854cfe7538d43f-46f06218e29ed3df\n','\n',char(10)),NULL,NULL,'dda059623a47c074df854cfe7538d43f',NULL);
INSERT INTO inbox_jobs VALUES(15,'orders','pending','asleep',-1,0,'2027-02-09 07:38:29.039974',NULL,'2027-01-10 07:38:28.595811',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'b44cfe620bd5ad749803c0e2e2213214',NULL);
INSERT INTO inbox_jobs VALUES(16,'orders','done','finished',0,1,'2027-01-10 07:38:28.595811',NULL,'2027-01-10 07:38:28.595811','2027-01-10 07:38:29.053361',NULL,NULL,'{}',NULL,NULL,'Zoë''s finished',NULL,'12842f140d74c77173fe67432472454e',NULL);
INSERT INTO inbox_jobs VALUES(17,'labels','done','done',0,1,'2027-01-10 07:38:29.016035',NULL,'2027-01-10 07:38:29.016035','2027-01-10 07:38:29.429834',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'2453147b2fc93fdb7e1b6aca9e8a002a:0');
INSERT INTO inbox_jobs VALUES(18,'labels','discarded','dropped',0,1,'2027-01-10 07:38:29.016035',NULL,'2027-01-10 07:38:29.016035','2027-01-10 07:38:29.451654',NULL,NULL,'{}',NULL,replace('2027-01-10T07:38:29Z attempt 1: no reason given\n','\n',char(10)),NULL,NULL,NULL,'2453147b2fc93fdb7e1b6aca9e8a002a:1');
INSERT INTO inbox_jobs VALUES(19,'labels','pending','snooze 1d',0,0,'2027-01-11 07:38:29.483387',NULL,'2027-01-10 07:38:29.016035',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'2453147b2fc93fdb7e1b6aca9e8a002a:2');
INSERT INTO inbox_jobs VALUES(20,'labels','pending','snooze 30d',0,0,'2027-02-09 07:38:29.512387',NULL,'2027-01-10 07:38:29.016035',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'2453147b2fc93fdb7e1b6aca9e8a002a:3');
INSERT INTO inbox_jobs VALUES(21,'books','pending','Hamlet',0,0,'2037-01-07 07:38:29.270014',NULL,'2027-01-10 07:38:29.270014',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'a7f38127f8ca21c3b68717484d6edfe5',NULL);
INSERT INTO inbox_jobs VALUES(22,'labels','done','done',0,1,'2027-01-10 07:38:29.270014',NULL,'2027-01-10 07:38:29.270014','2027-01-10 07:38:29.536665',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'0025709b8111beef3a15384048b5d967:0');
INSERT INTO inbox_jobs VALUES(23,'labels','pending','snooze 1d',0,0,'2027-01-11 07:38:29.563614',NULL,'2027-01-10 07:38:29.270014',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'0025709b8111beef3a15384048b5d967:1');
INSERT INTO inbox_jobs VALUES(24,'payments','pending','payment-1',0,0,'2027-01-10 07:38:29.809623',NULL,'2027-01-10 07:38:29.809623',NULL,NULL,NULL,'{"x-message-id":"payment-1","x-message-topic":"payments"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(25,'sagas','pending','declined',-1,0,'2027-01-11 07:38:30.780568',NULL,'2027-01-10 07:38:29.916342',NULL,'declined',NULL,'{}',NULL,NULL,NULL,NULL,'1ecf7717166fef83cbf7b97169a781f5',NULL);
INSERT INTO inbox_jobs VALUES(26,'sagas','pending','retrying',0,0,'2027-01-11 07:25:07.505355',NULL,'2027-01-10 07:38:30.011003',NULL,'retrying',NULL,'{}',NULL,NULL,NULL,NULL,'0d4781619a59bc1691ad68be32455ce2',NULL);
INSERT INTO inbox_jobs VALUES(27,'sagas','pending','racing',-1,0,'2037-01-07 07:38:30.812318',NULL,'2027-01-10 07:38:30.104711',NULL,'racing',NULL,'{}',NULL,NULL,NULL,NULL,'d2230e7f01c46f67364c260c3c9838e8',NULL);
INSERT INTO inbox_jobs VALUES(28,'sagas','pending','raced',-1,0,'2027-01-11 07:38:30.823898',NULL,'2027-01-10 07:38:30.194381',NULL,'raced',NULL,'{}',NULL,NULL,NULL,NULL,'2c9548784e3de0f0ca932cd00889975a',NULL);
INSERT INTO inbox_jobs VALUES(29,'sagas','pending','cancelled',-1,0,'2027-01-10 07:38:43.330376',NULL,'2027-01-10 07:38:30.284296',NULL,'cancelled',NULL,'{}',NULL,NULL,NULL,NULL,'47b9b7faa797db433aaaae1c2493248c',NULL);
INSERT INTO inbox_jobs VALUES(30,'sagas','pending','impatient',-1,0,'2027-01-11 07:38:30.855827',NULL,'2027-01-10 07:38:30.371165',NULL,'impatient',NULL,'{}',NULL,NULL,NULL,NULL,'b1c7c5d33025b479ba1f5336e4b9598b',NULL);
INSERT INTO inbox_jobs VALUES(31,'couriers','pending','impatient',0,0,'2027-01-10 07:38:30.830309',NULL,'2027-01-10 07:38:30.830309',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'ba968dd52a97eb35a54b27967505e5e4:0');
INSERT INTO inbox_jobs VALUES(32,'carts','pending','ada, lamp',-1,0,'2027-01-11 07:38:32.167452',NULL,'2027-01-10 07:38:31.344839',NULL,'ada',NULL,'{}',NULL,NULL,NULL,NULL,'74566f59d936a38bb8de99570595d507',NULL);
INSERT INTO inbox_jobs VALUES(33,'carts','pending','bob, lamp',-1,0,'2037-01-07 07:38:32.176876',NULL,'2027-01-10 07:38:31.430184',NULL,'bob',NULL,'{}',NULL,NULL,NULL,NULL,'135ccf3a0f6101b6f0b1b0d399aa62e7',NULL);
INSERT INTO inbox_jobs VALUES(34,'carts','failed','sam',-1,1,'2027-01-10 07:38:31.632045',NULL,'2027-01-10 07:38:31.632045','2027-01-10 07:38:32.196025','sam',NULL,'{}','the value of message "next" does not decode: [json.exception.type_error.302] type must be string, but is number',replace('2027-01-10T07:38:32Z attempt 1: the value of message "next" does not decode: [json.exception.type_error.302] type must be string, but is number\n','\n',char(10)),NULL,NULL,'55a51781ad42157f6f6462760b0e0df0',NULL);
INSERT INTO inbox_jobs VALUES(35,'carts','pending','eve',0,0,'2027-01-10 07:38:32.779114',NULL,'2027-01-10 07:38:32.779114',NULL,'eve',NULL,'{}',NULL,NULL,NULL,NULL,'5d5f7a198e69d7ae055e6f1495788c6d',NULL);
INSERT INTO inbox_jobs VALUES(36,'wallets','pending','{"items":"+Zoë''s coin"}',-1,0,'2037-01-07 07:38:34.024789',NULL,'2027-01-10 07:38:32.969805',NULL,'wallets/ada',NULL,'{}',NULL,NULL,NULL,NULL,'de1bb9570aa819de1aacab43b00711dc',NULL);
INSERT INTO inbox_jobs VALUES(37,'wallets','pending','{"items":"+coin"}',-1,0,'2027-01-10 07:38:34.188192',NULL,'2027-01-10 07:38:33.268737',NULL,'wallets/bob',NULL,'{}',NULL,NULL,NULL,NULL,'fed9a30665943b52065d805440f1ff8d',NULL);
INSERT INTO inbox_jobs VALUES(38,'wallets','pending','{"items":""}',-1,0,'2037-01-07 07:38:34.041045',NULL,'2027-01-10 07:38:33.362225',NULL,'wallets/tim',NULL,'{}',NULL,NULL,NULL,NULL,'74333b57e7d194a7b46b01f249518564',NULL);
INSERT INTO inbox_jobs VALUES(39,'vaults','pending','{}',0,0,'2027-01-10 07:38:33.555136',NULL,'2027-01-10 07:38:33.555136',NULL,'vaults/sam',NULL,'{}',NULL,NULL,NULL,NULL,'1ae5fafc604e21775beeae81586cf093',NULL);
INSERT INTO inbox_jobs VALUES(40,'wallets','pending','{"items":""}',-1,0,'2037-01-07 07:38:34.041045',NULL,'2027-01-10 07:38:33.648907',NULL,'wallets/sam',NULL,'{}',NULL,NULL,NULL,NULL,'b86b81cb58a5c1c4981624d5a92f15b0',NULL);
INSERT INTO inbox_jobs VALUES(41,'inbox.signals','pending','{"id":"38","queue":"wallets","topic":"call","value":{"add":{"item":"timer 1"},"inbox.from":"timer of 38"}}',0,0,'2027-01-11 07:38:34.033428',NULL,'2027-01-10 07:38:34.041045',NULL,'inbox.to:a7f8f35ec8506f20;1799653114033428000000025c4c08a03b6',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(42,'inbox.signals','pending','{"id":"38","queue":"wallets","topic":"call","value":{"add":{"item":"timer 30"},"inbox.from":"timer of 38"}}',0,0,'2027-02-09 07:38:34.033428',NULL,'2027-01-10 07:38:34.041045',NULL,'inbox.to:a7f8f35ec8506f20;18021587140334280000001fc4d5b31b1cb',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(43,'wallets','pending','{}',0,0,'2027-01-10 07:38:34.510047',NULL,'2027-01-10 07:38:34.510047',NULL,'wallets/eve',NULL,'{}',NULL,NULL,NULL,NULL,'801cee8734d6ab2d42fb1ccd8caa5caf',NULL);
INSERT INTO inbox_jobs VALUES(44,'metered','done','counted',0,1,'2027-01-10 07:38:34.788667',NULL,'2027-01-10 07:38:34.788667','2027-01-10 07:38:34.952295',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(45,'metered','pending','limited',0,0,'2027-01-10 07:38:35.223980',NULL,'2027-01-10 07:38:35.223980',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(46,'booths','pending','{"log":"+first"}',-1,1,'2027-01-11 06:05:42.868628',NULL,'2027-01-10 07:38:35.313198',NULL,'booths/recovering',NULL,'{}','the handler threw: cannot take fragile',replace('2027-01-10T07:38:37Z attempt 1: the handler threw: cannot take fragile\n','\n',char(10)),NULL,NULL,'d461375ca8c87fd03740310488e0133e',NULL);
INSERT INTO inbox_jobs VALUES(47,'booths','pending','{"log":"+first"}',-1,1,'2027-01-11 06:37:57.067523',NULL,'2027-01-10 07:38:35.611055',NULL,'booths/failing',NULL,'{}','the handler threw: cannot take broken',replace('2027-01-10T07:38:37Z attempt 1: the handler threw: cannot take broken\n','\n',char(10)),NULL,NULL,'275ea36fed68f0fdd1bc81df5a19eafc',NULL);
INSERT INTO inbox_jobs VALUES(48,'tills','pending','{"log":"+first"}',-1,0,'2037-01-07 07:38:37.785172',NULL,'2027-01-10 07:38:35.922235',NULL,'tills/mail',NULL,'{}',NULL,NULL,NULL,NULL,'f1975bb25d3340a0d9587b40d35b51ef',NULL);
INSERT INTO inbox_jobs VALUES(49,'tills','pending','{"log":"+first"}',-1,0,'2037-01-07 07:38:37.949576',NULL,'2027-01-10 07:38:36.122648',NULL,'tills/told',NULL,'{}',NULL,NULL,NULL,NULL,'0b800cb65db7dfd6479299afe4d91557',NULL);
INSERT INTO inbox_jobs VALUES(50,'tills','pending','{"log":"+returned fragile"}',-1,0,'2037-01-07 07:38:37.997574',NULL,'2027-01-10 07:38:36.221376',NULL,'tills/sender',NULL,'{}',NULL,NULL,NULL,NULL,'978d9073e95c0a6020249c17e3597530',NULL);
INSERT INTO inbox_jobs VALUES(51,'tills','pending','{"log":""}',-1,0,'2037-01-07 07:38:37.949576',NULL,'2027-01-10 07:38:36.315104',NULL,'tills/internal',NULL,'{}',NULL,NULL,NULL,NULL,'e023e9d76190794ad96c9caca416f5db',NULL);
INSERT INTO inbox_jobs VALUES(52,'tills','pending','{"log":""}',-1,0,'2037-01-07 07:38:37.988157',NULL,'2027-01-10 07:38:36.410266',NULL,'tills/timer',NULL,'{}',NULL,NULL,NULL,NULL,'4c873a09f6a1ea711c22d176c96c9942',NULL);
INSERT INTO inbox_jobs VALUES(53,'tills','pending','{"log":""}',-1,0,'2037-01-07 07:38:38.439832',NULL,'2027-01-10 07:38:36.508460',NULL,'tills/outdated',NULL,'{}',NULL,NULL,NULL,NULL,'3f4d86009def6d1abb7954c22a788ad6',NULL);
INSERT INTO inbox_jobs VALUES(54,'tills','pending','{"log":""}',-1,0,'2037-01-07 07:38:38.023674',NULL,'2027-01-10 07:38:36.608323',NULL,'tills/continuation',NULL,'{}',NULL,NULL,NULL,NULL,'8f0ce5b368bf9749d7832805b7f54bdd',NULL);
INSERT INTO inbox_jobs VALUES(55,'tills','pending','{"log":"+linger"}',-1,0,'2037-01-07 07:38:37.988157',NULL,'2027-01-10 07:38:36.704426',NULL,'tills/promise',NULL,'{}',NULL,NULL,NULL,NULL,'9716a67d4bbd06eceefc4c132725579f',NULL);
INSERT INTO inbox_jobs VALUES(56,'tills','discarded','{"log":"+first"}',-1,1,'2027-01-10 07:38:38.638109',NULL,'2027-01-10 07:38:36.800004','2027-01-10 07:38:38.766816','tills/removed',NULL,'{}','cancelled',replace('2027-01-10T07:38:38Z attempt 1: cancelled\n','\n',char(10)),NULL,NULL,'c6e2a005fb2188f66796df4ea8f5fa58',NULL);
INSERT INTO inbox_jobs VALUES(57,'tills','pending','{"log":"+first"}',-1,0,'2027-01-11 07:38:37.948920',NULL,'2027-01-10 07:38:36.998777',NULL,'tills/waiting',NULL,'{}',NULL,NULL,NULL,NULL,'9510699e608b50d307f5bded8eaa5f4b',NULL);
INSERT INTO inbox_jobs VALUES(58,'tills','done','{}',-1,1,'2027-01-10 07:38:37.306191',NULL,'2027-01-10 07:38:37.306191','2027-01-10 07:38:37.949576','tills/ended',NULL,'{}',NULL,NULL,NULL,NULL,'d9ee2c01d7bea321b578ba9a4b821772',NULL);
INSERT INTO inbox_jobs VALUES(59,'baskets','pending','basket, lamp',-1,0,'2027-01-10 07:38:38.879012',NULL,'2027-01-10 07:38:37.505261',NULL,'basket',NULL,'{}',NULL,NULL,NULL,NULL,'0a3cd69d44e674a086ff4227181222c6',NULL);
INSERT INTO inbox_jobs VALUES(60,'inbox.signals','done','{"key":"tills/told","queue":"tills","start":"{}","topic":"call","value":{"inbox.from":["inbox_jobs","tills","50","tills/sender"],"note":{"text":"fragile"}}}',0,1,'2027-01-10 07:38:37.809464',NULL,'2027-01-10 07:38:37.809464','2027-01-10 07:38:37.939750','inbox.to:b7cdbebcf2690019:17995667178094640000000f37db8429646','50>tills/told','{}',NULL,NULL,'delivered',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(61,'inbox.signals','done','{"id":"51","queue":"tills","topic":"call","value":{"inbox.from":"timer of 51","note":{"text":"fragile"}}}',0,1,'2027-01-10 07:38:37.795077',NULL,'2027-01-10 07:38:37.809464','2027-01-10 07:38:37.939750','inbox.to:041e8d6fa0fe12f9;17995667177950770000001ef326c4e5bde',NULL,'{}',NULL,NULL,'delivered',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(62,'inbox.signals','done','{"key":"tills/echo","queue":"tills","start":"{}","topic":"call","value":{"inbox.from":{"call":"8f0ce5b3-2","id":"54","key":"tills/continuation","queue":"tills","table":"inbox_jobs"},"note":{"text":"echo"}}}',0,1,'2027-01-10 07:38:37.921282',NULL,'2027-01-10 07:38:37.921282','2027-01-10 07:38:37.970809','inbox.to:2aef204bb4b07619:17995667179212820000000c78d05ed69aa','54>tills/echo','{}',NULL,NULL,'delivered',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(63,'tills','pending','{"log":"+echo"}',-1,0,'2037-01-07 07:38:37.988157',NULL,'2027-01-10 07:38:37.942607',NULL,'tills/echo',NULL,'{}',NULL,NULL,NULL,NULL,'ff893a86d501c43bb2c38ded5b376c1f',NULL);
INSERT INTO inbox_jobs VALUES(64,'inbox.signals','done','{"id":"50","queue":"tills","topic":"call","value":{"inbox.failed":{"deletes_when_done":false,"has_run":false,"job":"49","key":"told","queue":"tills","reason":"cannot take fragile","refusal_code":"","sender_job":"50","table":"inbox_jobs","value":{"note":{"text":"fragile"}},"was_refused":false}}}',0,1,'2027-01-10 07:38:37.949576',NULL,'2027-01-10 07:38:37.949576','2027-01-10 07:38:38.007292','inbox.to:10bf8db4bd9b5821:17995667179495760000000b06521fd5471','49>tills/sender','{}',NULL,NULL,'delivered',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(65,'inbox.signals','pending','{"id":"57","queue":"tills","topic":"call","value":{"inbox.from":"timer of 57","note":{"text":"later"}}}',0,0,'2027-01-11 07:39:37.947562',NULL,'2027-01-10 07:38:37.949576',NULL,'inbox.to:cce352bf08a92d57;1799653177947562000000105da203a1288',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(66,'inbox.signals','done','{"id":"54","queue":"tills","topic":"call","value":{"inbox.reply":{"call":"8f0ce5b3-2","value":"+echo"}}}',0,1,'2027-01-10 07:38:37.988157',NULL,'2027-01-10 07:38:37.988157','2027-01-10 07:38:38.019282','inbox.to:e9393a9789e75467:17995667179881570000000dbe7594a2669','63>tills/continuation','{}',NULL,NULL,'delivered',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(67,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-11 07:38:41.395273',NULL,'2027-01-10 07:38:39.230604',NULL,'desks/timers',NULL,'{}',NULL,NULL,NULL,NULL,'8913f877aa405c626f9c59702d8a6324',NULL);
INSERT INTO inbox_jobs VALUES(68,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-11 07:38:41.419299',NULL,'2027-01-10 07:38:39.741595',NULL,'desks/daily',NULL,'{}',NULL,NULL,NULL,NULL,'2932f3ba8e18e3149f29dbc24c82c203',NULL);
INSERT INTO inbox_jobs VALUES(69,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-10 07:38:42.051618',NULL,'2027-01-10 07:38:39.837753',NULL,'desks/fast',NULL,'{}',NULL,NULL,NULL,NULL,'4e3e1bd1c3b376b3421cb60b2e465b18',NULL);
INSERT INTO inbox_jobs VALUES(70,'annexes','pending','{}',0,0,'2027-01-10 07:38:39.934349',NULL,'2027-01-10 07:38:39.934349',NULL,'annexes/ada',NULL,'{}',NULL,NULL,NULL,NULL,'6330a99d72ddd3935d40324f6f58811f',NULL);
INSERT INTO inbox_jobs VALUES(71,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-09 07:38:41.419084',NULL,'2027-01-10 07:38:40.043740',NULL,'desks/open',NULL,'{}',NULL,NULL,NULL,NULL,'c5fbcde92d7b3bd6efc7b910f00a8ec4',NULL);
INSERT INTO inbox_jobs VALUES(72,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-11 07:38:41.451249',NULL,'2027-01-10 07:38:40.137814',NULL,'desks/overdue',NULL,'{}',NULL,NULL,NULL,NULL,'4ae2fbe9550a278113645ce84b066cbf',NULL);
INSERT INTO inbox_jobs VALUES(73,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-09 07:38:41.451381',NULL,'2027-01-10 07:38:40.230426',NULL,'desks/expiring',NULL,'{}',NULL,NULL,NULL,NULL,'306fd9517b9a824ef58ff7fb04c502ac',NULL);
INSERT INTO inbox_jobs VALUES(74,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-09 07:38:41.459235',NULL,'2027-01-10 07:38:40.322926',NULL,'desks/unread',NULL,'{}',NULL,NULL,NULL,NULL,'bc01278b803c662fd6fb098f29dfc442',NULL);
INSERT INTO inbox_jobs VALUES(75,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-09 07:38:41.468440',NULL,'2027-01-10 07:38:40.419329',NULL,'desks/job',NULL,'{}',NULL,NULL,NULL,NULL,'115bb5a5deaa4de711e51ca79035819d',NULL);
INSERT INTO inbox_jobs VALUES(76,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-11 07:38:41.484268',NULL,'2027-01-10 07:38:40.528565',NULL,'desks/late',NULL,'{}',NULL,NULL,NULL,NULL,'be4dcddb3ca5a66f8d42717fc1a22255',NULL);
INSERT INTO inbox_jobs VALUES(77,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-02-09 07:38:41.484302',NULL,'2027-01-10 07:38:40.641114',NULL,'desks/finished',NULL,'{}',NULL,NULL,NULL,NULL,'993f1605226ea462ea346e97ecaca0a6',NULL);
INSERT INTO inbox_jobs VALUES(78,'visits','pending','holder',-1,0,'2027-02-09 07:38:41.380919',NULL,'2027-01-10 07:38:40.745877',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'58c04fca699b81f1104472b128629f4b',NULL);
INSERT INTO inbox_jobs VALUES(79,'desks','pending','{"log":"+hold+hold+hold+hold+hold","promises":[{"id":"29d3a440-1"},{"id":"29d3a440-2"},{"id":"29d3a440-3"},{"id":"29d3a440-4"},{"id":"29d3a440-5"}]}',-1,0,'2027-01-11 07:38:41.590321',NULL,'2027-01-10 07:38:40.832234',NULL,'desks/holder',NULL,'{}',NULL,NULL,NULL,NULL,'29d3a4403c7b5067312d62e33b92398a',NULL);
INSERT INTO inbox_jobs VALUES(80,'desks','pending','{"log":"","promises":[]}',-1,0,'2027-01-11 07:38:41.591101',NULL,'2027-01-10 07:38:40.925511',NULL,'desks/agent',NULL,'{}',NULL,NULL,NULL,NULL,'b21a83bc70ed751af839120051115b58',NULL);
INSERT INTO inbox_jobs VALUES(81,'ledgers','pending','{"log":"+stored","promises":[]}',-1,0,'2037-01-07 07:38:41.443760',NULL,'2027-01-10 07:38:41.021421',NULL,'ledgers/ada',NULL,'{"inbox-state-version":"2"}',NULL,NULL,NULL,NULL,'1900ab380c792dcf165c96f6b6ed9b65',NULL);
INSERT INTO inbox_jobs VALUES(82,'ledgers','pending','{"log":"+stored","promises":[]}',-1,0,'2027-01-10 07:38:47.029481',NULL,'2027-01-10 07:38:41.116139',NULL,'ledgers/bob',NULL,'{"inbox-state-version":"2"}','waits for other code since 2027-01-10T07:38:42.000000Z: its state has version 2, and the process that tried has 1; tried by #7c316cf9',NULL,NULL,NULL,'323a2c81186c56ccb6c871eed60628ed',NULL);
INSERT INTO inbox_jobs VALUES(83,'quotes','pending','job',0,0,'2027-01-10 07:38:41.468926',NULL,'2027-01-10 07:38:41.468926',NULL,NULL,NULL,'{"inbox-reply-to":"{\"call\":\"115bb5a5-1\",\"id\":\"75\",\"key\":\"desks/job\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(84,'quotes','pending','late',0,0,'2027-01-10 07:38:41.484648',NULL,'2027-01-10 07:38:41.484648',NULL,NULL,NULL,'{"inbox-reply-to":"{\"call\":\"be4dcddb-1\",\"id\":\"76\",\"key\":\"desks/late\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(85,'quotes','done','finished',0,1,'2027-01-10 07:38:41.484648',NULL,'2027-01-10 07:38:41.484648','2027-01-10 07:38:42.310297',NULL,NULL,'{"inbox-reply-to":"{\"call\":\"993f1605-1\",\"id\":\"77\",\"key\":\"desks/finished\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}"}',NULL,NULL,'<finished>',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(86,'quotes','pending','delegated',0,0,'2027-01-10 07:38:41.591654',NULL,'2027-01-10 07:38:41.591654',NULL,NULL,NULL,'{"inbox-reply-to":"{\"call\":\"b21a83bc-2\",\"id\":\"80\",\"key\":\"desks/agent\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(87,'inbox.signals','pending','{"id":"77","queue":"desks","topic":"call","value":{"inbox.reply":{"call":"993f1605-1","text":"<finished>"}}}',0,0,'2027-01-10 07:38:42.310297',NULL,'2027-01-10 07:38:42.310297',NULL,'inbox.to:4ca3b0d541e493ac:179956672231029700000007b177b5d4bf2','85>desks/finished','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(88,'desks','pending','{}',0,0,'2027-01-10 07:38:42.596341',NULL,'2027-01-10 07:38:42.596341',NULL,'desks/reader',NULL,'{}',NULL,NULL,NULL,NULL,'4106095e996fe105ad52fa276b9d5c5c',NULL);
INSERT INTO inbox_jobs VALUES(89,'notices','done','queued',0,1,'2027-01-10 07:38:42.766635',NULL,'2027-01-10 07:38:42.766635','2027-01-10 07:38:42.817232',NULL,NULL,'{"traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01","tracestate":"shop=north"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(90,'inbox.signals','pending','{"key":"desks/reader","queue":"desks","start":"{}","topic":"call","value":{"note":{"text":"queued"}}}',0,0,'2027-01-10 07:38:42.817232',NULL,'2027-01-10 07:38:42.817232',NULL,NULL,'desks/reader','{"traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01","tracestate":"shop=north"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(91,'charges','done','key',0,1,'2027-01-10 07:38:42.834',NULL,'1999-12-31 23:59:58.125','2027-01-10 07:38:43.004517',NULL,NULL,'{}',NULL,NULL,'job_charges_91_946684798125000',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(92,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "bob", "value": "desk"}',0,0,'2027-01-10 07:38:43.351',NULL,'2027-01-10 07:38:43.351',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(93,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "bob", "value": "lamp", "message_key": "first"}',0,0,'2027-01-10 07:38:43.367',NULL,'2027-01-10 07:38:43.367',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(94,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "joe", "value": "rug", "start": "joe"}',0,0,'2027-01-10 07:38:43.380',NULL,'2027-01-10 07:38:43.380',NULL,NULL,'joe','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(95,'inbox.signals','pending','{"queue": "sagas", "key": "racing", "signal": "yes", "value": "eve"}',0,0,'2027-01-10 07:38:43.386',NULL,'2027-01-10 07:38:43.386',NULL,NULL,'racing','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(96,'previews','pending','second',0,0,'2027-01-11 07:38:43.768837',NULL,'2027-01-10 07:38:43.489124',NULL,'due',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(97,'previews','pending','second',0,0,'2027-02-09 07:38:43.862099',NULL,'2027-01-10 07:38:43.585871',NULL,'debounced',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(98,'previews','pending','second',0,0,'2027-01-11 07:38:43.681092',NULL,'2027-01-10 07:38:43.681092',NULL,'throttled',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(99,'codes','pending','stale',0,0,'2027-01-10 07:38:44.044885',NULL,'2027-01-10 07:38:44.044885',NULL,NULL,NULL,'{"inbox-expires":"2027-01-11T07:38:44.044885Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(100,'codes','pending','fresh',0,0,'2027-01-10 07:38:44.140054',NULL,'2027-01-10 07:38:44.140054',NULL,NULL,NULL,'{"inbox-expires":"2027-02-09T07:38:44.140054Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(101,'tenants','pending','ada',0,0,'2027-01-10 07:38:44.226964',NULL,'2027-01-10 07:38:44.226964',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(102,'tenants','pending','ada',0,0,'2027-01-10 07:38:44.320972',NULL,'2027-01-10 07:38:44.320972',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(103,'tenants','pending','bob',0,0,'2027-01-10 07:38:44.412297',NULL,'2027-01-10 07:38:44.412297',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(104,'notices','done','waiting',0,1,'2027-01-10 07:38:44.466471',NULL,'2027-01-10 07:38:44.466471','2027-01-10 07:38:44.524337',NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(105,'inbox.signals','pending','{"key":"tills/waiting","queue":"tills","start":"{}","topic":"call","value":{"note":{"text":"second"}}}',0,0,'2027-01-10 07:38:44.524337',NULL,'2027-01-10 07:38:44.524337',NULL,NULL,'tills/waiting','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(106,'inbox.signals','pending','{"key":"tills/waiting","queue":"tills","start":"{}","topic":"call","value":{"note":{"text":"third"}}}',0,0,'2027-01-10 07:38:44.524337',NULL,'2027-01-10 07:38:44.524337',NULL,NULL,'tills/waiting','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(107,'inbox.signals','pending','{"key":"tills/new","queue":"tills","start":"{}","topic":"call","value":{"note":{"text":"Zoë"}}}',0,0,'2027-01-10 07:38:44.524337',NULL,'2027-01-10 07:38:44.524337',NULL,NULL,'tills/new','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(108,'inbox.signals','pending','{"queue": "tills", "key": "tills/waiting", "topic": "call", "start": {}, "message_key": "inserted", "value": {"note": {"text": "inserted"}}}',0,0,'2027-01-10 07:38:44.541',NULL,'2027-01-10 07:38:44.541',NULL,NULL,'tills/waiting','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(109,'checkouts','done','finished',0,1,'2027-01-10 07:38:44.601670',NULL,'2027-01-10 07:38:44.601670','2027-01-10 07:38:44.762892',NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(110,'checkouts','pending','delayed',0,0,'2027-01-11 07:38:44.608006',NULL,'2027-01-10 07:38:44.608006',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(111,'checkouts','done','first',0,1,'2027-01-10 07:38:44.608551',NULL,'2027-01-10 07:38:44.608551','2027-01-10 07:38:44.781623',NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(112,'checkouts','done','second',0,1,'2027-01-10 07:38:44.608551',NULL,'2027-01-10 07:38:44.608551','2027-01-10 07:38:44.824437',NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(113,'digests','done','all',0,1,'2027-01-10 07:38:45.436463',NULL,'2027-01-10 07:38:45.436463','2027-01-10 07:38:45.545114',NULL,NULL,'{"x-schedule-slot":"2027-01-09T18:30:00.000000Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(114,'digests','done','all',0,1,'2027-01-10 07:38:45.436463',NULL,'2027-01-10 07:38:45.436463','2027-01-10 07:38:45.579798',NULL,NULL,'{"x-schedule-slot":"2027-01-10T06:30:00.000000Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(115,'digests','done','once',0,1,'2027-01-10 07:38:45.460344',NULL,'2027-01-10 07:38:45.460344','2027-01-10 07:38:45.618572',NULL,NULL,'{"x-schedule-slot":"2027-01-10T00:00:00.000000Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO inbox_fan_outs VALUES('2453147b2fc93fdb7e1b6aca9e8a002a','a80c47025cbc6da902da6a027b4656ec','labels',2,1799566709016035,'{"due_column":"run_at","group":"orders","id":12,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
INSERT INTO inbox_fan_outs VALUES('0025709b8111beef3a15384048b5d967','a7f38127f8ca21c3b68717484d6edfe5','after',1,1799566709270014,'{"due_column":"run_at","group":"books","id":21,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
INSERT INTO inbox_fan_outs VALUES('ba968dd52a97eb35a54b27967505e5e4','b1c7c5d33025b479ba1f5336e4b9598b','courier',1,1799566710830309,'{"due_column":"run_at","group":"sagas","id":30,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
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
INSERT INTO inbox_children VALUES('2453147b2fc93fdb7e1b6aca9e8a002a',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO inbox_children VALUES('2453147b2fc93fdb7e1b6aca9e8a002a',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO inbox_children VALUES('2453147b2fc93fdb7e1b6aca9e8a002a',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO inbox_children VALUES('2453147b2fc93fdb7e1b6aca9e8a002a',3,'labels','inbox_jobs','20','unfinished',NULL);
INSERT INTO inbox_children VALUES('0025709b8111beef3a15384048b5d967',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO inbox_children VALUES('0025709b8111beef3a15384048b5d967',1,'labels','inbox_jobs','23','unfinished',NULL);
INSERT INTO inbox_children VALUES('ba968dd52a97eb35a54b27967505e5e4',0,'couriers','inbox_jobs','31','unfinished',NULL);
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
INSERT INTO inbox_steps VALUES('6882cc2124c42c5867dbbc85d027d66b','step','charge','done',1,'"Zoë''s waiting"',1799566708872273,NULL,1799566708872321);
INSERT INTO inbox_steps VALUES('6882cc2124c42c5867dbbc85d027d66b','signal','approved','waiting',2,NULL,1799566709000397,1802158709000397,NULL);
INSERT INTO inbox_steps VALUES('470baee2b995f4a9a5146c6cce0c3420','step','charge','done',1,'"Zoë''s early"',1799566709001198,NULL,1799566709001237);
INSERT INTO inbox_steps VALUES('a80c47025cbc6da902da6a027b4656ec','step','charge','done',1,'"Zoë''s parent"',1799566709007696,NULL,1799566709007740);
INSERT INTO inbox_steps VALUES('470baee2b995f4a9a5146c6cce0c3420','sleep','rest','waiting',2,NULL,1799566709008726,1799653109008726,NULL);
INSERT INTO inbox_steps VALUES('a80c47025cbc6da902da6a027b4656ec','children','labels','waiting',2,'4',1799566709011472,NULL,NULL);
INSERT INTO inbox_steps VALUES('9761fda3763f4c420052e2d60de6d621','step','charge','done',1,'"Zoë''s overdue"',1799566709015814,NULL,1799566709015856);
INSERT INTO inbox_steps VALUES('dda059623a47c074df854cfe7538d43f','step','charge','done',1,'"Zoë''s failed"',1799566709027633,NULL,1799566709027674);
INSERT INTO inbox_steps VALUES('b44cfe620bd5ad749803c0e2e2213214','step','charge','done',1,'"Zoë''s asleep"',1799566709031620,NULL,1799566709031668);
INSERT INTO inbox_steps VALUES('9761fda3763f4c420052e2d60de6d621','signal','approved','waiting',2,NULL,1799566709035645,1799653109035645,NULL);
INSERT INTO inbox_steps VALUES('b44cfe620bd5ad749803c0e2e2213214','sleep','rest','waiting',2,NULL,1799566709036025,1802158709036025,NULL);
INSERT INTO inbox_steps VALUES('12842f140d74c77173fe67432472454e','step','charge','done',1,'"Zoë''s finished"',1799566709039811,NULL,1799566709039854);
INSERT INTO inbox_steps VALUES('12842f140d74c77173fe67432472454e','step','ship','done',2,'"12842f140d74c77173fe67432472454e-46f06218e29ed3df"',1799566709051505,NULL,1799566709051564);
INSERT INTO inbox_steps VALUES('470baee2b995f4a9a5146c6cce0c3420','signal','approved','done',0,'"ada"',1799566709171590,NULL,1799566709171590);
INSERT INTO inbox_steps VALUES('2c9548784e3de0f0ca932cd00889975a','signal','no','done',0,'"ada"',1799566710463852,NULL,1799566710463852);
INSERT INTO inbox_steps VALUES('1ecf7717166fef83cbf7b97169a781f5','cancel','cancel','done',0,NULL,1799566710682182,NULL,NULL);
INSERT INTO inbox_steps VALUES('1ecf7717166fef83cbf7b97169a781f5','step','reserve','done',1,'null',1799566710687756,NULL,1799566710687818);
INSERT INTO inbox_steps VALUES('1ecf7717166fef83cbf7b97169a781f5','step','pay','failed',2,'{"code":42,"error":"Zoë''s card","tries":1}',1799566710696741,NULL,1799566710696798);
INSERT INTO inbox_steps VALUES('1ecf7717166fef83cbf7b97169a781f5','sleep','cool off','waiting',3,NULL,1799566710773867,1799653110773867,NULL);
INSERT INTO inbox_steps VALUES('0d4781619a59bc1691ad68be32455ce2','cancel','cancel','done',0,NULL,1799566710785573,NULL,NULL);
INSERT INTO inbox_steps VALUES('0d4781619a59bc1691ad68be32455ce2','step','reserve','done',1,'null',1799566710786977,NULL,1799566710787019);
INSERT INTO inbox_steps VALUES('d2230e7f01c46f67364c260c3c9838e8','cancel','cancel','done',0,NULL,1799566710791603,NULL,NULL);
INSERT INTO inbox_steps VALUES('0d4781619a59bc1691ad68be32455ce2','step','pay','retrying',2,'{"code":42,"error":"Zoë''s card","tries":1}',1799566710792962,1799652307498953,NULL);
INSERT INTO inbox_steps VALUES('d2230e7f01c46f67364c260c3c9838e8','step','reserve','done',1,'null',1799566710793211,NULL,1799566710793227);
INSERT INTO inbox_steps VALUES('2c9548784e3de0f0ca932cd00889975a','cancel','cancel','done',0,NULL,1799566710797257,NULL,NULL);
INSERT INTO inbox_steps VALUES('d2230e7f01c46f67364c260c3c9838e8','any','decision','waiting',2,NULL,1799566710804702,NULL,NULL);
INSERT INTO inbox_steps VALUES('d2230e7f01c46f67364c260c3c9838e8','signal','yes','waiting',0,NULL,1799566710804702,NULL,NULL);
INSERT INTO inbox_steps VALUES('d2230e7f01c46f67364c260c3c9838e8','signal','no','waiting',0,NULL,1799566710804702,NULL,NULL);
INSERT INTO inbox_steps VALUES('2c9548784e3de0f0ca932cd00889975a','step','reserve','done',1,'null',1799566710804995,NULL,1799566710805023);
INSERT INTO inbox_steps VALUES('47b9b7faa797db433aaaae1c2493248c','cancel','cancel','cancelled',0,NULL,1799566710803393,NULL,1799566723330376);
INSERT INTO inbox_steps VALUES('b1c7c5d33025b479ba1f5336e4b9598b','cancel','cancel','done',0,NULL,1799566710813424,NULL,NULL);
INSERT INTO inbox_steps VALUES('2c9548784e3de0f0ca932cd00889975a','any','decision','done',2,'"no"',1799566710820347,NULL,1799566710820854);
INSERT INTO inbox_steps VALUES('47b9b7faa797db433aaaae1c2493248c','step','reserve','done',1,'null',1799566710820898,NULL,1799566710820924);
INSERT INTO inbox_steps VALUES('b1c7c5d33025b479ba1f5336e4b9598b','step','reserve','done',1,'null',1799566710821509,NULL,1799566710821532);
INSERT INTO inbox_steps VALUES('2c9548784e3de0f0ca932cd00889975a','sleep','cool off','waiting',4,NULL,1799566710823446,1799653110823446,NULL);
INSERT INTO inbox_steps VALUES('47b9b7faa797db433aaaae1c2493248c','any','decision','waiting',2,NULL,1799566710827641,NULL,NULL);
INSERT INTO inbox_steps VALUES('47b9b7faa797db433aaaae1c2493248c','signal','yes','waiting',0,NULL,1799566710827641,NULL,NULL);
INSERT INTO inbox_steps VALUES('47b9b7faa797db433aaaae1c2493248c','signal','no','waiting',0,NULL,1799566710827641,NULL,NULL);
INSERT INTO inbox_steps VALUES('b1c7c5d33025b479ba1f5336e4b9598b','children','courier','timed_out',2,'1: 0',1799566710828924,1799566710829924,1799566710851786);
INSERT INTO inbox_steps VALUES('b1c7c5d33025b479ba1f5336e4b9598b','sleep','cool off','waiting',3,NULL,1799566710855548,1799653110855548,NULL);
INSERT INTO inbox_steps VALUES('2c9548784e3de0f0ca932cd00889975a','signal','yes','done',0,'"bob"',1799566711250273,NULL,1799566711250273);
INSERT INTO inbox_steps VALUES('74566f59d936a38bb8de99570595d507','mailbox','mailbox','done',4,NULL,1799566711344839,NULL,NULL);
INSERT INTO inbox_steps VALUES('135ccf3a0f6101b6f0b1b0d399aa62e7','mailbox','mailbox','done',1,'items',1799566711430184,NULL,NULL);
INSERT INTO inbox_steps VALUES('55a51781ad42157f6f6462760b0e0df0','mailbox','mailbox','done',2,NULL,1799566711632045,NULL,NULL);
INSERT INTO inbox_steps VALUES('74566f59d936a38bb8de99570595d507','restart','restart','done',0,'1',1799566711995523,NULL,1799566711995523);
INSERT INTO inbox_steps VALUES('74566f59d936a38bb8de99570595d507','message','next','done',1,'"rare"',1799566711995553,NULL,1799566711995579);
INSERT INTO inbox_steps VALUES('74566f59d936a38bb8de99570595d507','step','order','retrying',2,'{"code":23,"error":"74566f59d936a38bb8de99570595d507-6be60d7281a829f7-1","tries":1}',1799566711995587,1799653111995632,NULL);
INSERT INTO inbox_steps VALUES('135ccf3a0f6101b6f0b1b0d399aa62e7','restart','restart','done',0,'1',1799566712176601,NULL,1799566712176601);
INSERT INTO inbox_steps VALUES('135ccf3a0f6101b6f0b1b0d399aa62e7','message','next','waiting',1,'["items",1,false]',1799566712176620,NULL,NULL);
INSERT INTO inbox_steps VALUES('55a51781ad42157f6f6462760b0e0df0','message','next','rejected',1,'0',1799566712179383,NULL,1799566712195521);
INSERT INTO inbox_steps VALUES('5d5f7a198e69d7ae055e6f1495788c6d','mailbox','mailbox','done',2,NULL,1799566712779114,NULL,NULL);
INSERT INTO inbox_steps VALUES('de1bb9570aa819de1aacab43b00711dc','mailbox','mailbox','done',3,'call',1799566712969805,NULL,NULL);
INSERT INTO inbox_steps VALUES('fed9a30665943b52065d805440f1ff8d','mailbox','mailbox','done',4,'call',1799566713268737,NULL,NULL);
INSERT INTO inbox_steps VALUES('74333b57e7d194a7b46b01f249518564','mailbox','mailbox','done',2,'call',1799566713362225,NULL,NULL);
INSERT INTO inbox_steps VALUES('1ae5fafc604e21775beeae81586cf093','mailbox','mailbox','done',3,NULL,1799566713555136,NULL,NULL);
INSERT INTO inbox_steps VALUES('b86b81cb58a5c1c4981624d5a92f15b0','mailbox','mailbox','done',2,'call',1799566713648907,NULL,NULL);
INSERT INTO inbox_steps VALUES('de1bb9570aa819de1aacab43b00711dc','restart','restart','done',0,'1',1799566714024789,NULL,1799566714024789);
INSERT INTO inbox_steps VALUES('de1bb9570aa819de1aacab43b00711dc','message','next','waiting',1,'["call",3,true]',1799566714024789,NULL,NULL);
INSERT INTO inbox_steps VALUES('fed9a30665943b52065d805440f1ff8d','restart','restart','done',0,'1',1799566714041045,NULL,1799566714041045);
INSERT INTO inbox_steps VALUES('fed9a30665943b52065d805440f1ff8d','message','next','waiting',1,'["call",1,true]',1799566714041045,NULL,NULL);
INSERT INTO inbox_steps VALUES('74333b57e7d194a7b46b01f249518564','restart','restart','done',0,'1',1799566714041045,NULL,1799566714041045);
INSERT INTO inbox_steps VALUES('74333b57e7d194a7b46b01f249518564','message','next','waiting',1,'["call",2,true]',1799566714041045,NULL,NULL);
INSERT INTO inbox_steps VALUES('b86b81cb58a5c1c4981624d5a92f15b0','restart','restart','done',0,'1',1799566714041045,NULL,1799566714041045);
INSERT INTO inbox_steps VALUES('b86b81cb58a5c1c4981624d5a92f15b0','message','next','waiting',1,'["call",2,true]',1799566714041045,NULL,NULL);
INSERT INTO inbox_steps VALUES('801cee8734d6ab2d42fb1ccd8caa5caf','mailbox','mailbox','done',1,NULL,1799566714510047,NULL,NULL);
INSERT INTO inbox_steps VALUES('d461375ca8c87fd03740310488e0133e','mailbox','mailbox','done',3,NULL,1799566715313198,NULL,NULL);
INSERT INTO inbox_steps VALUES('275ea36fed68f0fdd1bc81df5a19eafc','mailbox','mailbox','done',3,NULL,1799566715611055,NULL,NULL);
INSERT INTO inbox_steps VALUES('f1975bb25d3340a0d9587b40d35b51ef','mailbox','mailbox','done',2,'call',1799566715922235,NULL,NULL);
INSERT INTO inbox_steps VALUES('0b800cb65db7dfd6479299afe4d91557','mailbox','mailbox','done',2,'call',1799566716122648,NULL,NULL);
INSERT INTO inbox_steps VALUES('978d9073e95c0a6020249c17e3597530','mailbox','mailbox','done',2,'call',1799566716221376,NULL,NULL);
INSERT INTO inbox_steps VALUES('e023e9d76190794ad96c9caca416f5db','mailbox','mailbox','done',2,'call',1799566716315104,NULL,NULL);
INSERT INTO inbox_steps VALUES('4c873a09f6a1ea711c22d176c96c9942','mailbox','mailbox','done',1,'call',1799566716410266,NULL,NULL);
INSERT INTO inbox_steps VALUES('3f4d86009def6d1abb7954c22a788ad6','mailbox','mailbox','done',2,'call',1799566716508460,NULL,NULL);
INSERT INTO inbox_steps VALUES('8f0ce5b368bf9749d7832805b7f54bdd','mailbox','mailbox','done',2,'call',1799566716608323,NULL,NULL);
INSERT INTO inbox_steps VALUES('9716a67d4bbd06eceefc4c132725579f','mailbox','mailbox','done',1,'call',1799566716704426,NULL,NULL);
INSERT INTO inbox_steps VALUES('c6e2a005fb2188f66796df4ea8f5fa58','mailbox','mailbox','done',3,'call',1799566716800004,NULL,NULL);
INSERT INTO inbox_steps VALUES('9510699e608b50d307f5bded8eaa5f4b','mailbox','mailbox','done',3,'call',1799566716998777,NULL,NULL);
INSERT INTO inbox_steps VALUES('d9ee2c01d7bea321b578ba9a4b821772','mailbox','mailbox','done',2,NULL,1799566717306191,NULL,NULL);
INSERT INTO inbox_steps VALUES('0a3cd69d44e674a086ff4227181222c6','mailbox','mailbox','done',3,NULL,1799566717505261,NULL,NULL);
INSERT INTO inbox_steps VALUES('0a3cd69d44e674a086ff4227181222c6','restart','restart','done',0,'1',1799566717742561,NULL,1799566717742561);
INSERT INTO inbox_steps VALUES('0a3cd69d44e674a086ff4227181222c6','message','next','waiting',1,'["items",1,false]',1799566717742582,NULL,NULL);
INSERT INTO inbox_steps VALUES('f1975bb25d3340a0d9587b40d35b51ef','restart','restart','done',0,'1',1799566717785172,NULL,1799566717785172);
INSERT INTO inbox_steps VALUES('f1975bb25d3340a0d9587b40d35b51ef','message','next','waiting',1,'["call",2,true]',1799566717785172,NULL,NULL);
INSERT INTO inbox_steps VALUES('d461375ca8c87fd03740310488e0133e','restart','restart','done',0,'1',1799566717794782,NULL,1799566717794782);
INSERT INTO inbox_steps VALUES('d461375ca8c87fd03740310488e0133e','message','next','waiting',1,'["call",1,true,{"alone_through":0,"are_due_alone":false,"due_after":0,"due_by":0,"expired_name":0,"expired_through":0,"first":{"last_chance_until":0,"ordinal":2,"rejection":"","rejections":0,"request_key":"","tries":1,"waits_since":0},"follows_crash":false,"is_unstarted":false}]',1799566717794782,NULL,NULL);
INSERT INTO inbox_steps VALUES('0b800cb65db7dfd6479299afe4d91557','restart','restart','done',0,'1',1799566717809464,NULL,1799566717809464);
INSERT INTO inbox_steps VALUES('0b800cb65db7dfd6479299afe4d91557','message','next','waiting',1,'["call",2,true]',1799566717949576,NULL,NULL);
INSERT INTO inbox_steps VALUES('978d9073e95c0a6020249c17e3597530','restart','restart','done',0,'1',1799566717809464,NULL,1799566717809464);
INSERT INTO inbox_steps VALUES('978d9073e95c0a6020249c17e3597530','message','next','waiting',1,'["call",2,true]',1799566717997574,NULL,NULL);
INSERT INTO inbox_steps VALUES('e023e9d76190794ad96c9caca416f5db','restart','restart','done',0,'1',1799566717809464,NULL,1799566717809464);
INSERT INTO inbox_steps VALUES('e023e9d76190794ad96c9caca416f5db','message','next','waiting',1,'["call",2,true]',1799566717949576,NULL,NULL);
INSERT INTO inbox_steps VALUES('275ea36fed68f0fdd1bc81df5a19eafc','restart','restart','done',0,'1',1799566717911472,NULL,1799566717911472);
INSERT INTO inbox_steps VALUES('275ea36fed68f0fdd1bc81df5a19eafc','message','next','waiting',1,'["call",1,true,{"alone_through":0,"are_due_alone":false,"due_after":0,"due_by":0,"expired_name":0,"expired_through":0,"first":{"last_chance_until":0,"ordinal":2,"rejection":"","rejections":0,"request_key":"","tries":1,"waits_since":0},"follows_crash":false,"is_unstarted":false}]',1799566717911472,NULL,NULL);
INSERT INTO inbox_steps VALUES('4c873a09f6a1ea711c22d176c96c9942','restart','restart','done',0,'1',1799566717921282,NULL,1799566717921282);
INSERT INTO inbox_steps VALUES('4c873a09f6a1ea711c22d176c96c9942','message','next','waiting',1,'["call",1,true]',1799566717921282,NULL,NULL);
INSERT INTO inbox_steps VALUES('4c873a09f6a1ea711c22d176c96c9942','signal','inbox.timers','done',0,'{"entries":[{"due":200000000000000000,"kind":"timer","message":null,"name":"fragile","serial":1}],"last":1}',1799566717988157,NULL,1799566717988157);
INSERT INTO inbox_steps VALUES('3f4d86009def6d1abb7954c22a788ad6','restart','restart','done',0,'1',1799566717921282,NULL,1799566717921282);
INSERT INTO inbox_steps VALUES('3f4d86009def6d1abb7954c22a788ad6','message','next','waiting',1,'["call",2,true]',1799566718439832,NULL,NULL);
INSERT INTO inbox_steps VALUES('3f4d86009def6d1abb7954c22a788ad6','signal','inbox.timers','done',0,'{"entries":[],"last":1}',1799566718439832,NULL,1799566718439832);
INSERT INTO inbox_steps VALUES('8f0ce5b368bf9749d7832805b7f54bdd','restart','restart','done',0,'1',1799566717921282,NULL,1799566717921282);
INSERT INTO inbox_steps VALUES('8f0ce5b368bf9749d7832805b7f54bdd','message','next','waiting',1,'["call",2,true]',1799566718023674,NULL,NULL);
INSERT INTO inbox_steps VALUES('8f0ce5b368bf9749d7832805b7f54bdd','signal','inbox.timers','done',0,'{"entries":[],"last":2}',1799566718023674,NULL,1799566718023674);
INSERT INTO inbox_steps VALUES('9716a67d4bbd06eceefc4c132725579f','restart','restart','done',0,'1',1799566717921282,NULL,1799566717921282);
INSERT INTO inbox_steps VALUES('9716a67d4bbd06eceefc4c132725579f','message','next','waiting',1,'["call",1,true]',1799566717921282,NULL,NULL);
INSERT INTO inbox_steps VALUES('9716a67d4bbd06eceefc4c132725579f','signal','inbox.timers','done',0,'{"entries":[],"last":1}',1799566717988157,NULL,1799566717988157);
INSERT INTO inbox_steps VALUES('c6e2a005fb2188f66796df4ea8f5fa58','restart','restart','done',0,'1',1799566717921282,NULL,1799566717921282);
INSERT INTO inbox_steps VALUES('c6e2a005fb2188f66796df4ea8f5fa58','message','next','waiting',1,'["call",2,true]',1799566717921282,NULL,NULL);
INSERT INTO inbox_steps VALUES('c6e2a005fb2188f66796df4ea8f5fa58','signal','inbox.timers','done',0,'{"entries":[{"due":1799653117837281,"kind":"timer","message":{"note":{"text":"timer"}},"name":"timer","serial":1}],"last":1}',1799566717921282,NULL,1799566717921282);
INSERT INTO inbox_steps VALUES('ff893a86d501c43bb2c38ded5b376c1f','mailbox','mailbox','done',1,'call',1799566717942607,NULL,NULL);
INSERT INTO inbox_steps VALUES('9510699e608b50d307f5bded8eaa5f4b','restart','restart','done',0,'1',1799566717949576,NULL,1799566717949576);
INSERT INTO inbox_steps VALUES('9510699e608b50d307f5bded8eaa5f4b','message','next','waiting',1,'["call",3,true]',1799566717949576,NULL,NULL);
INSERT INTO inbox_steps VALUES('9510699e608b50d307f5bded8eaa5f4b','signal','inbox.timers','done',0,'{"entries":[{"due":1799653117947562,"kind":"timer","message":{"note":{"text":"timer"}},"name":"timer","serial":1}],"last":1}',1799566717949576,NULL,1799566717949576);
INSERT INTO inbox_steps VALUES('d9ee2c01d7bea321b578ba9a4b821772','restart','restart','done',0,'1',1799566717949576,NULL,1799566717949576);
INSERT INTO inbox_steps VALUES('d9ee2c01d7bea321b578ba9a4b821772','message','next','waiting',1,'["call",2,true,{"alone_through":0,"are_due_alone":false,"due_after":0,"due_by":0,"expired_name":0,"expired_through":0,"first":{"last_chance_until":0,"ordinal":0,"rejection":"","rejections":0,"request_key":"","tries":0,"waits_since":0},"follows_crash":false,"is_unstarted":true}]',1799566717949576,NULL,NULL);
INSERT INTO inbox_steps VALUES('ff893a86d501c43bb2c38ded5b376c1f','restart','restart','done',0,'1',1799566717988157,NULL,1799566717988157);
INSERT INTO inbox_steps VALUES('ff893a86d501c43bb2c38ded5b376c1f','message','next','waiting',1,'["call",1,true]',1799566717988157,NULL,NULL);
INSERT INTO inbox_steps VALUES('8913f877aa405c626f9c59702d8a6324','mailbox','mailbox','done',5,'call',1799566719230604,NULL,NULL);
INSERT INTO inbox_steps VALUES('2932f3ba8e18e3149f29dbc24c82c203','mailbox','mailbox','done',1,'call',1799566719741595,NULL,NULL);
INSERT INTO inbox_steps VALUES('4e3e1bd1c3b376b3421cb60b2e465b18','mailbox','mailbox','done',1,'call',1799566719837753,NULL,NULL);
INSERT INTO inbox_steps VALUES('6330a99d72ddd3935d40324f6f58811f','mailbox','mailbox','done',2,NULL,1799566719934349,NULL,NULL);
INSERT INTO inbox_steps VALUES('c5fbcde92d7b3bd6efc7b910f00a8ec4','mailbox','mailbox','done',1,'call',1799566720043740,NULL,NULL);
INSERT INTO inbox_steps VALUES('4ae2fbe9550a278113645ce84b066cbf','mailbox','mailbox','done',1,'call',1799566720137814,NULL,NULL);
INSERT INTO inbox_steps VALUES('306fd9517b9a824ef58ff7fb04c502ac','mailbox','mailbox','done',1,'call',1799566720230426,NULL,NULL);
INSERT INTO inbox_steps VALUES('bc01278b803c662fd6fb098f29dfc442','mailbox','mailbox','done',1,'call',1799566720322926,NULL,NULL);
INSERT INTO inbox_steps VALUES('115bb5a5deaa4de711e51ca79035819d','mailbox','mailbox','done',1,'call',1799566720419329,NULL,NULL);
INSERT INTO inbox_steps VALUES('be4dcddb3ca5a66f8d42717fc1a22255','mailbox','mailbox','done',1,'call',1799566720528565,NULL,NULL);
INSERT INTO inbox_steps VALUES('993f1605226ea462ea346e97ecaca0a6','mailbox','mailbox','done',1,'call',1799566720641114,NULL,NULL);
INSERT INTO inbox_steps VALUES('29d3a4403c7b5067312d62e33b92398a','mailbox','mailbox','done',5,'call',1799566720832234,NULL,NULL);
INSERT INTO inbox_steps VALUES('b21a83bc70ed751af839120051115b58','mailbox','mailbox','done',1,'call',1799566720925511,NULL,NULL);
INSERT INTO inbox_steps VALUES('1900ab380c792dcf165c96f6b6ed9b65','mailbox','mailbox','done',1,'call',1799566721021421,NULL,NULL);
INSERT INTO inbox_steps VALUES('323a2c81186c56ccb6c871eed60628ed','mailbox','mailbox','done',2,'call',1799566721116139,NULL,NULL);
INSERT INTO inbox_steps VALUES('58c04fca699b81f1104472b128629f4b','step','hold','done',1,'"inbox.reply:9f476978d83244d5 from desks/holder"',1799566721357267,NULL,1799566721357729);
INSERT INTO inbox_steps VALUES('58c04fca699b81f1104472b128629f4b','signal','inbox.reply:9f476978d83244d5 from desks/holder','waiting',2,NULL,1799566721366603,1802158721366603,NULL);
INSERT INTO inbox_steps VALUES('8913f877aa405c626f9c59702d8a6324','restart','restart','done',0,'1',1799566721407766,NULL,1799566721407766);
INSERT INTO inbox_steps VALUES('8913f877aa405c626f9c59702d8a6324','message','next','waiting',1,'["call",5,true]',1799566721407766,NULL,NULL);
INSERT INTO inbox_steps VALUES('8913f877aa405c626f9c59702d8a6324','signal','inbox.timers','done',0,'{"entries":[{"due":1799653121382478,"kind":"timer","message":{"note":{"text":"due 1d"}},"name":"due","serial":1},{"due":1799653121382478,"kind":"timer","message":{"note":{"text":"overtaken 1d"}},"name":"overtaken","serial":2},{"due":1802158721382478,"kind":"timer","message":{"note":{"text":"later 30d"}},"name":"later","serial":3},{"due":1802158721382478,"kind":"timer","message":{"note":{"text":"replaced 30d"}},"name":"replaced","serial":4},{"due":1802158721382478,"kind":"timer","message":{"note":{"text":"cancelled 30d"}},"name":"cancelled","serial":5}],"last":5}',1799566721407766,NULL,1799566721407766);
INSERT INTO inbox_steps VALUES('2932f3ba8e18e3149f29dbc24c82c203','restart','restart','done',0,'1',1799566721419706,NULL,1799566721419706);
INSERT INTO inbox_steps VALUES('2932f3ba8e18e3149f29dbc24c82c203','message','next','waiting',1,'["call",1,true]',1799566721419706,NULL,NULL);
INSERT INTO inbox_steps VALUES('2932f3ba8e18e3149f29dbc24c82c203','signal','inbox.timers','done',0,'{"entries":[{"due":1799653121412799,"kind":"timer","message":{"tick":{"timer":"daily"}},"name":"daily","period":86400000000,"serial":1,"tick":1799653121412799}],"last":1}',1799566721419706,NULL,1799566721419706);
INSERT INTO inbox_steps VALUES('4e3e1bd1c3b376b3421cb60b2e465b18','restart','restart','done',0,'1',1799566721419706,NULL,1799566721419706);
INSERT INTO inbox_steps VALUES('4e3e1bd1c3b376b3421cb60b2e465b18','message','next','waiting',1,'["call",1,true]',1799566721419706,NULL,NULL);
INSERT INTO inbox_steps VALUES('4e3e1bd1c3b376b3421cb60b2e465b18','signal','inbox.timers','done',0,'{"entries":[{"due":1799566722033326,"kind":"timer","message":{"tick":{"timer":"fast"}},"name":"fast","period":20000,"serial":1,"tick":1799566722033326}],"last":1}',1799566722040234,NULL,1799566722040234);
INSERT INTO inbox_steps VALUES('c5fbcde92d7b3bd6efc7b910f00a8ec4','restart','restart','done',0,'1',1799566721419706,NULL,1799566721419706);
INSERT INTO inbox_steps VALUES('c5fbcde92d7b3bd6efc7b910f00a8ec4','message','next','waiting',1,'["call",1,true]',1799566721419706,NULL,NULL);
INSERT INTO inbox_steps VALUES('c5fbcde92d7b3bd6efc7b910f00a8ec4','signal','inbox.timers','done',0,'{"entries":[{"due":1802158721413711,"kind":"call","message":{"answered":{"call":"open"}},"serial":1}],"last":1}',1799566721419706,NULL,1799566721419706);
INSERT INTO inbox_steps VALUES('1900ab380c792dcf165c96f6b6ed9b65','restart','restart','done',0,'1',1799566721443760,NULL,1799566721443760);
INSERT INTO inbox_steps VALUES('1900ab380c792dcf165c96f6b6ed9b65','message','next','waiting',1,'["call",1,true]',1799566721443760,NULL,NULL);
INSERT INTO inbox_steps VALUES('4ae2fbe9550a278113645ce84b066cbf','restart','restart','done',0,'1',1799566721451774,NULL,1799566721451774);
INSERT INTO inbox_steps VALUES('4ae2fbe9550a278113645ce84b066cbf','message','next','waiting',1,'["call",1,true]',1799566721451774,NULL,NULL);
INSERT INTO inbox_steps VALUES('4ae2fbe9550a278113645ce84b066cbf','signal','inbox.timers','done',0,'{"entries":[{"due":1799653121436521,"kind":"call","message":{"answered":{"call":"overdue"}},"serial":1}],"last":1}',1799566721451774,NULL,1799566721451774);
INSERT INTO inbox_steps VALUES('306fd9517b9a824ef58ff7fb04c502ac','restart','restart','done',0,'1',1799566721451774,NULL,1799566721451774);
INSERT INTO inbox_steps VALUES('306fd9517b9a824ef58ff7fb04c502ac','message','next','waiting',1,'["call",1,true]',1799566721451774,NULL,NULL);
INSERT INTO inbox_steps VALUES('306fd9517b9a824ef58ff7fb04c502ac','signal','inbox.timers','done',0,'{"entries":[{"due":1802158721437163,"kind":"call","message":{"answered":{"call":"expiring"}},"serial":1}],"last":1}',1799566721451774,NULL,1799566721451774);
INSERT INTO inbox_steps VALUES('bc01278b803c662fd6fb098f29dfc442','restart','restart','done',0,'1',1799566721468926,NULL,1799566721468926);
INSERT INTO inbox_steps VALUES('bc01278b803c662fd6fb098f29dfc442','message','next','waiting',1,'["call",1,true]',1799566721468926,NULL,NULL);
INSERT INTO inbox_steps VALUES('bc01278b803c662fd6fb098f29dfc442','signal','inbox.timers','done',0,'{"entries":[{"due":1802158721437657,"kind":"call","message":{"answered":{"call":"unread"}},"serial":1}],"last":1}',1799566721468926,NULL,1799566721468926);
INSERT INTO inbox_steps VALUES('115bb5a5deaa4de711e51ca79035819d','restart','restart','done',0,'1',1799566721468926,NULL,1799566721468926);
INSERT INTO inbox_steps VALUES('115bb5a5deaa4de711e51ca79035819d','message','next','waiting',1,'["call",1,true]',1799566721468926,NULL,NULL);
INSERT INTO inbox_steps VALUES('115bb5a5deaa4de711e51ca79035819d','signal','inbox.timers','done',0,'{"entries":[{"due":1802158721459523,"kind":"call","message":{"answered":{"call":"job"}},"serial":1}],"last":1}',1799566721468926,NULL,1799566721468926);
INSERT INTO inbox_steps VALUES('be4dcddb3ca5a66f8d42717fc1a22255','restart','restart','done',0,'1',1799566721484648,NULL,1799566721484648);
INSERT INTO inbox_steps VALUES('be4dcddb3ca5a66f8d42717fc1a22255','message','next','waiting',1,'["call",1,true]',1799566721484648,NULL,NULL);
INSERT INTO inbox_steps VALUES('be4dcddb3ca5a66f8d42717fc1a22255','signal','inbox.timers','done',0,'{"entries":[{"due":1799653121477384,"kind":"call","message":{"answered":{"call":"late"}},"serial":1}],"last":1}',1799566721484648,NULL,1799566721484648);
INSERT INTO inbox_steps VALUES('993f1605226ea462ea346e97ecaca0a6','restart','restart','done',0,'1',1799566721484648,NULL,1799566721484648);
INSERT INTO inbox_steps VALUES('993f1605226ea462ea346e97ecaca0a6','message','next','waiting',1,'["call",1,true]',1799566721484648,NULL,NULL);
INSERT INTO inbox_steps VALUES('993f1605226ea462ea346e97ecaca0a6','signal','inbox.timers','done',0,'{"entries":[{"due":1802158721477890,"kind":"call","message":{"answered":{"call":"finished"}},"serial":1}],"last":1}',1799566721484648,NULL,1799566721484648);
INSERT INTO inbox_steps VALUES('323a2c81186c56ccb6c871eed60628ed','restart','restart','done',0,'1',1799566721583517,NULL,1799566721583517);
INSERT INTO inbox_steps VALUES('323a2c81186c56ccb6c871eed60628ed','message','next','waiting',1,'["call",1,true]',1799566721583517,NULL,NULL);
INSERT INTO inbox_steps VALUES('29d3a4403c7b5067312d62e33b92398a','restart','restart','done',0,'1',1799566721591654,NULL,1799566721591654);
INSERT INTO inbox_steps VALUES('29d3a4403c7b5067312d62e33b92398a','message','next','waiting',1,'["call",5,true]',1799566721591654,NULL,NULL);
INSERT INTO inbox_steps VALUES('29d3a4403c7b5067312d62e33b92398a','signal','inbox.timers','done',0,'{"entries":[{"due":1802158721488417,"kind":"promise","serial":1,"target":{"message":{"hold":{"longest_days":30}},"message_tag":1058341870,"request_key":"held","sender":null}},{"due":1802158721488417,"kind":"promise","serial":2,"target":{"message":null,"message_tag":1058341870,"request_key":"","sender":{"call":"inbox.reply:9f476978d83244d5 from desks/holder","id":"78","key":"","queue":"visits","table":"inbox_jobs"}}},{"due":1802158721488417,"kind":"promise","serial":3,"target":{"message":null,"message_tag":1058341870,"request_key":"","sender":{"call":"c5fbcde9-1","id":"71","key":"desks/open","queue":"desks","table":"inbox_jobs"}}},{"due":1802158721488417,"kind":"promise","serial":4,"target":{"message":null,"message_tag":1058341870,"request_key":"","sender":{"call":"4ae2fbe9-1","id":"72","key":"desks/overdue","queue":"desks","table":"inbox_jobs"}}},{"due":1799653121488417,"kind":"promise","serial":5,"target":{"message":null,"message_tag":1058341870,"request_key":"","sender":{"call":"306fd951-1","id":"73","key":"desks/expiring","queue":"desks","table":"inbox_jobs"}}}],"last":5}',1799566721591654,NULL,1799566721591654);
INSERT INTO inbox_steps VALUES('b21a83bc70ed751af839120051115b58','restart','restart','done',0,'1',1799566721591654,NULL,1799566721591654);
INSERT INTO inbox_steps VALUES('b21a83bc70ed751af839120051115b58','message','next','waiting',1,'["call",1,true]',1799566721591654,NULL,NULL);
INSERT INTO inbox_steps VALUES('b21a83bc70ed751af839120051115b58','signal','inbox.timers','done',0,'{"entries":[{"due":1802158721507541,"kind":"promise","serial":1,"target":{"message":{"delegate":{}},"message_tag":648485949,"request_key":"delegated","sender":null}},{"due":1799653121507541,"kind":"call","message":{"delegated":{}},"promise":1,"serial":2}],"last":2}',1799566721591654,NULL,1799566721591654);
INSERT INTO inbox_steps VALUES('4106095e996fe105ad52fa276b9d5c5c','mailbox','mailbox','done',3,NULL,1799566722596341,NULL,NULL);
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
INSERT INTO inbox_messages VALUES('74566f59d936a38bb8de99570595d507','',1,'first',NULL,NULL);
INSERT INTO inbox_messages VALUES('135ccf3a0f6101b6f0b1b0d399aa62e7','',1,'first',NULL,NULL);
INSERT INTO inbox_messages VALUES('55a51781ad42157f6f6462760b0e0df0','items',2,NULL,'"vase"','unused');
INSERT INTO inbox_messages VALUES('74566f59d936a38bb8de99570595d507','items',3,'unread','"Zo\u00eb''s desk"',NULL);
INSERT INTO inbox_messages VALUES('74566f59d936a38bb8de99570595d507','items',4,NULL,'"chair"',NULL);
INSERT INTO inbox_messages VALUES('5d5f7a198e69d7ae055e6f1495788c6d','items',1,NULL,'"end"','eve');
INSERT INTO inbox_messages VALUES('5d5f7a198e69d7ae055e6f1495788c6d','items',2,NULL,'"shelf"','successor');
INSERT INTO inbox_messages VALUES('1ae5fafc604e21775beeae81586cf093','call',1,NULL,'{"inbox.from":"sent 1799566713555136","add": {"item": "key"}}','{}');
INSERT INTO inbox_messages VALUES('aside:b8ebdd1a680faea4','36',1799566714024789,NULL,'{"add": {"item": "forged"}}','{"key":"wallets/ada","origin":"mail","promise":"","reason":"its sender may have read this refusal: Zoë refuses it","request_key":"refused","timer":0,"topic":"call"}');
INSERT INTO inbox_messages VALUES('aside:b8ebdd1a680faea4','36',1799566714024790,NULL,'{"add": {"item": "fragile"}}','{"key":"wallets/ada","origin":"mail","promise":"","reason":"it broke","request_key":"thrown","timer":0,"topic":"call"}');
INSERT INTO inbox_messages VALUES('1ae5fafc604e21775beeae81586cf093','call',2,NULL,'{"inbox.from":"sent 1799566714041045","add":{"item":"gold"},"inbox.from":["inbox_jobs","wallets","40","wallets/sam"]}','{}');
INSERT INTO inbox_messages VALUES('1ae5fafc604e21775beeae81586cf093','call',3,NULL,'{"inbox.from":"sent 1799566714041045","add":{"item":"forged"},"inbox.from":["inbox_jobs","wallets","40","wallets/sam"]}','{}');
INSERT INTO inbox_messages VALUES('fed9a30665943b52065d805440f1ff8d','call',2,'unread','{"inbox.from":"sent 1799566714188192","add": {"item": "first"}}','{}');
INSERT INTO inbox_messages VALUES('fed9a30665943b52065d805440f1ff8d','call',4,NULL,'{"inbox.from":"sent 1799566714409129","add": {"item": "last"}}','{}');
INSERT INTO inbox_messages VALUES('801cee8734d6ab2d42fb1ccd8caa5caf','call',1,NULL,'{"inbox.from":"sent 1799566714510047","add": {"item": "coin"}}','{}');
INSERT INTO inbox_messages VALUES('aside:b8ebdd1a680faea4','37',1799566714699911,NULL,'{"add": {"item": "postponed"}}','{"key":"wallets/bob","origin":"mail","promise":"","reason":"set aside by an operator","timer":0,"topic":"call"}');
INSERT INTO inbox_messages VALUES('d461375ca8c87fd03740310488e0133e','call',2,NULL,'{"inbox.from":"sent 1799566715408126","note":{"text": "fragile"}}','{}');
INSERT INTO inbox_messages VALUES('d461375ca8c87fd03740310488e0133e','call',3,NULL,'{"inbox.from":"sent 1799566715510299","note":{"text": "last"}}','{}');
INSERT INTO inbox_messages VALUES('275ea36fed68f0fdd1bc81df5a19eafc','call',2,NULL,'{"inbox.from":"sent 1799566715712556","note":{"text": "broken"}}','{}');
INSERT INTO inbox_messages VALUES('275ea36fed68f0fdd1bc81df5a19eafc','call',3,NULL,'{"inbox.from":"sent 1799566715816382","note":{"text": "last"}}','{}');
INSERT INTO inbox_messages VALUES('aside:233679869b472a98','48',1799566717785172,NULL,'{"note":{"text": "fragile"}}','{"key":"tills/mail","origin":"mail","promise":"","reason":"cannot take fragile","request_key":"resent","timer":0,"topic":"call"}');
INSERT INTO inbox_messages VALUES('aside:233679869b472a98','49',1799566717949576,NULL,'{"note":{"text":"fragile"}}','{"key":"tills/told","origin":"mail","promise":"","reason":"its sender was told, and may have undone its part: cannot take fragile","timer":0,"topic":"call"}');
INSERT INTO inbox_messages VALUES('aside:233679869b472a98','51',1799566717949576,NULL,'{"note":{"text":"fragile"}}','{"key":"tills/internal","origin":"internal","promise":"","reason":"cannot take fragile","timer":0,"topic":"call"}');
INSERT INTO inbox_messages VALUES('aside:233679869b472a98','52',1799566717988157,NULL,'{"note":{"text":"fragile"}}','{"key":"tills/timer","origin":"timer","promise":"","reason":"cannot take fragile","timer":1,"topic":"call"}');
INSERT INTO inbox_messages VALUES('aside:233679869b472a98','53',1799566717988157,NULL,'{"note":{"text":"fragile"}}','{"key":"tills/outdated","origin":"timer","promise":"","reason":"cannot take fragile","timer":1,"topic":"call"}');
INSERT INTO inbox_messages VALUES('aside:233679869b472a98','55',1799566717988157,NULL,'{"linger":{}}','{"key":"tills/promise","origin":"promise","promise":"","reason":"its handler has run, but its promise has failed: the actor has not kept its promise to reply in time","timer":0,"topic":"call"}');
INSERT INTO inbox_messages VALUES('aside:233679869b472a98','54',1799566718023674,NULL,'{"forwarded":{"message":{"caller":{"id":"8f0ce5b3-1"}},"value":"+echo"}}','{"key":"tills/continuation","origin":"continuation","promise":"{\"due\":1802158717836355,\"kind\":\"promise\",\"serial\":1,\"target\":{\"message\":{\"forward\":{}},\"message_tag\":214278197,\"request_key\":\"resent\",\"sender\":null}}","reason":"cannot take fragile reply +echo","timer":0,"topic":"call"}');
INSERT INTO inbox_messages VALUES('c6e2a005fb2188f66796df4ea8f5fa58','call',3,NULL,'{"inbox.from":"sent 1799566718638109","note":{"text": "unread"}}','{}');
INSERT INTO inbox_messages VALUES('0a3cd69d44e674a086ff4227181222c6','items',3,NULL,'"desk"',NULL);
INSERT INTO inbox_messages VALUES('aside:587b8aadecebcab5','59',1799566719152013,NULL,'"vase"','{"key":"basket","reason":"postponed","topic":"items"}');
INSERT INTO inbox_messages VALUES('6330a99d72ddd3935d40324f6f58811f','call',1,NULL,'{"inbox.from":"sent 1799566719934349","note": {"text": "first"}}','{}');
INSERT INTO inbox_messages VALUES('6330a99d72ddd3935d40324f6f58811f','call',2,NULL,'{"inbox.from":"sent 1799566721468926","inbox.from":{"call":"bc01278b-1","id":"74","key":"desks/unread","queue":"desks","table":"inbox_jobs"},"note":{"text":"unread"}}','{}');
INSERT INTO inbox_messages VALUES('29d3a4403c7b5067312d62e33b92398a','',1,'held','open',NULL);
INSERT INTO inbox_messages VALUES('b21a83bc70ed751af839120051115b58','',1,'delegated','open',NULL);
INSERT INTO inbox_messages VALUES('323a2c81186c56ccb6c871eed60628ed','call',2,NULL,'{"inbox.from":"sent 1799566721758331","note": {"text": "waiting"}}','{}');
INSERT INTO inbox_messages VALUES('4106095e996fe105ad52fa276b9d5c5c','call',1,NULL,'{"inbox.from":"sent 1799566722596341","note": {"text": "first"}}','{}');
INSERT INTO inbox_messages VALUES('4106095e996fe105ad52fa276b9d5c5c','call',2,NULL,'{"inbox.from":"sent 1799566722682370","note": {"text": "second"}}','{}');
INSERT INTO inbox_messages VALUES('4106095e996fe105ad52fa276b9d5c5c','call',3,NULL,'{"inbox.from":"sent 1799566722765069 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01 shop=north","note":{"text":"traced"}}','{}');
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
INSERT INTO inbox_replies VALUES('paid','wallets/ada','inbox_jobs','"+Zoë''s coin"',NULL,NULL,1799653114024789,-2404907663391590535);
INSERT INTO inbox_replies VALUES('refused','wallets/ada','inbox_jobs',NULL,'Zoë refuses it','constraint',1799653114024789,-2404907663391590536);
INSERT INTO inbox_replies VALUES('thrown','wallets/ada','inbox_jobs',NULL,'the message was set aside: it broke','handler_failed',1799653114024789,-2404907663391590537);
INSERT INTO inbox_replies VALUES('resent','tills/mail','inbox_jobs',NULL,'the message was set aside: cannot take fragile','handler_failed',1799653117785172,-89064623250930191);
INSERT INTO inbox_replies VALUES('last','tills/ended','inbox_jobs','"+first"',NULL,NULL,1799653117949576,-89064622450657809);
INSERT INTO inbox_replies VALUES('resent','tills/continuation','inbox_jobs',NULL,'the message was set aside: cannot take fragile reply +echo','handler_failed',1799653118023674,-920317851422152010);
INSERT INTO inbox_replies VALUES('Zoë''s cart','inbox.jobs:checkouts','inbox_jobs','[109,0]',NULL,NULL,1799653124601670,6905279457082118179);
INSERT INTO inbox_replies VALUES('delayed','inbox.jobs:checkouts','inbox_jobs','[110,0]',NULL,NULL,1799653124608006,3034553620940858684);
INSERT INTO inbox_replies VALUES('list','inbox.jobs:checkouts','inbox_jobs','[111,0]',NULL,NULL,1799653124608551,943090532108252267);
INSERT INTO inbox_replies VALUES(replace('list\n1','\n',char(10)),'inbox.jobs:checkouts','inbox_jobs','[112,0]',NULL,NULL,1799653124608551,4494032755782011474);
CREATE TABLE `inbox_processes` (
  id VARCHAR(64) NOT NULL PRIMARY KEY,
  seen_at BIGINT NOT NULL,
  status /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */ NOT NULL
);
INSERT INTO inbox_processes VALUES('5708d1e9ec7da97064c5054131da46ba',1799566726197767,'{"host":"host","pid":16579,"queues":[{"capacity":{"jobs":1,"limited_keys":0,"most_a_minute":0,"most_at_once":0,"ordered":false,"saturated":false},"group":"backups","nodes":[],"table":"inbox_jobs"}],"schedules":["nightly"],"started_at":1799566726189349,"version":"0.5.0"}');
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
INSERT INTO inbox_outbox VALUES(1,'shipments','Zoë','stored id','{"shop":"north","x-message-id":"c8ec9b58-7e94-4631-a1fd-1501089e9382"}',0,'2027-01-10 07:38:29.650387',NULL,'2027-01-10 07:38:29.650387',NULL);
INSERT INTO inbox_outbox VALUES(2,'shipments',NULL,'derived id','{}',0,'2027-01-10 07:38:29.666',NULL,'1999-12-31 23:59:58.125',NULL);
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
INSERT INTO inbox_rates VALUES(1485266625306384971,2266073770943315643,0,1799566775431841,1799566779308619,'1799566775431841');
CREATE TABLE `inbox_ingested` (queue VARCHAR(330) NOT NULL, message VARCHAR(400) NOT NULL, seen_at BIGINT NOT NULL, PRIMARY KEY (queue, message), UNIQUE (seen_at, queue, message));
INSERT INTO inbox_ingested VALUES('inbox_jobs payments','payments payment-1',1799566709);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('jobs',8);
INSERT INTO sqlite_sequence VALUES('parcels',3);
INSERT INTO sqlite_sequence VALUES('small_jobs',2);
INSERT INTO sqlite_sequence VALUES('outbox',2);
INSERT INTO sqlite_sequence VALUES('inbox_jobs',115);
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
