-- Recorded 2027-01-01 by 0ae25de7.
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
INSERT INTO jobs VALUES(1,'mails','ada',NULL,0,'2027-01-01 02:30:32.472128',2,NULL,'2027-01-01 02:30:32.746918','2027-01-01 02:30:32.472',NULL,NULL,'{}',X'646f6e65');
INSERT INTO jobs VALUES(2,'mails.dead','ada',NULL,0,'2027-01-01 02:30:32.526911',4,NULL,NULL,'2027-01-01 02:30:32.527',NULL,replace('2027-01-01T02:30:32Z attempt 1: no reason given\n2027-01-01T02:30:32Z attempt 2: no reason given\n2027-01-01T02:30:32Z attempt 3: no reason given\n','\n',char(10)),'{}',X'64656164');
INSERT INTO jobs VALUES(3,'mails','ada',NULL,0,'2027-01-31 02:30:32.804727',2,NULL,NULL,'2027-01-01 02:30:32.588','exit code 1',replace('2027-01-01T02:30:32Z attempt 1: exit code 1\n','\n',char(10)),'{}',X'6661696c6564');
INSERT INTO jobs VALUES(4,'mails','ada',NULL,0,'2027-01-01 02:30:32.987774',2,'2027-01-31 02:30:34.000000',NULL,'2027-01-01 02:30:32.988',NULL,NULL,'{}',X'6c6561736564');
INSERT INTO jobs VALUES(5,'mails','ada',NULL,0,'2027-01-01 02:30:33.147483',2,'2027-01-01 02:30:44.000000',NULL,'2027-01-01 02:30:33.147',NULL,NULL,'{}',X'65787069726564');
INSERT INTO jobs VALUES(6,'mails','ada',NULL,0,'2027-01-31 02:30:33.309031',1,NULL,NULL,'2027-01-01 02:30:33.309',NULL,NULL,'{}',X'64656c61796564');
INSERT INTO jobs VALUES(7,'mails','Zoë',NULL,-1,'2027-01-01 02:30:33.359402',1,NULL,NULL,'2027-01-01 02:30:33.359',NULL,NULL,'{"note":"it''s \"é\""}',X'72656164792000ff275c0ac3a9');
INSERT INTO jobs VALUES(8,'mails','ada','weekly',0,'2027-01-31 02:30:33.519056',1,NULL,NULL,'2027-01-01 02:30:33.519',NULL,NULL,'{}',X'756e69717565');
CREATE TABLE `parcels` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO parcels VALUES(2,'bob','2027-01-01 02:30:33.410700',1,X'7265616479');
INSERT INTO parcels VALUES(3,'eve','2027-01-31 02:30:33.463798',1,X'64656c61796564');
CREATE TABLE `dead_parcels` (
  `id` INTEGER PRIMARY KEY,
  `customer` TEXT,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `payload` BLOB
);
INSERT INTO dead_parcels VALUES(1,'ada','2027-01-01 02:30:32.645783',4,X'64656164');
CREATE TABLE `small_jobs` (
  `id` INTEGER PRIMARY KEY AUTOINCREMENT,
  `queue` TEXT NOT NULL,
  `due` TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')),
  `attempt` INTEGER NOT NULL DEFAULT 1,
  `locked_until` TEXT,
  `headers` TEXT NOT NULL DEFAULT '{}',
  `payload` BLOB
);
INSERT INTO small_jobs VALUES(1,'exports','2027-01-01 02:30:33.573423',1,NULL,'{}',X'706175736564');
CREATE TABLE `inbox_control` (kind VARCHAR(20) NOT NULL, name VARCHAR(500) NOT NULL, value VARCHAR(255) NOT NULL, PRIMARY KEY (kind, name));
INSERT INTO inbox_control VALUES('pause','small_jobs exports','2027-01-01T02:30:33Z by user@host (scoped)');
INSERT INTO inbox_control VALUES('schedule','daily-report','2027-01-01T02:30:33.693461Z');
INSERT INTO inbox_control VALUES('schedule_mark','daily-report','-');
INSERT INTO inbox_control VALUES('schedule_cursor','small_jobs | reports | daily-report','2027-01-01T02:30:33.693461Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO inbox_control VALUES('schedule','nightly','2027-01-01T02:30:41.099569Z');
INSERT INTO inbox_control VALUES('schedule_mark','nightly','-');
INSERT INTO inbox_control VALUES('schedule_cursor','inbox_jobs | backups | nightly','2027-01-01T02:30:41.099569Z 1 1 4294967294* 8190* 127* UTC');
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
INSERT INTO outbox VALUES(1,'orders','2027-01-01 02:31:03.838674',1,NULL,'2027-01-01 02:30:33.910074','2027-01-01 02:30:33.839',NULL,'{"shop":"north","x-message-id":"63320f47-b77c-4a76-9276-f22523c01e87"}',X'70726f636573736564');
INSERT INTO outbox VALUES(2,'orders','2027-01-01 02:31:03.840864',1,NULL,NULL,'2027-01-01 02:30:33.841',NULL,'{"shop":"north","x-message-id":"eff9ad73-7bb7-433d-a9ee-274e38b99ae4"}',X'77616974696e67');
CREATE TABLE seen_messages (
  message_id varchar(255) PRIMARY KEY,
  seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP);
INSERT INTO seen_messages VALUES('message-1','2027-01-01 02:30:33');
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
INSERT INTO inbox_jobs VALUES(1,'letters','done','done',0,1,'2027-01-01 02:30:34.378824',NULL,'2027-01-01 02:30:34.378824','2027-01-01 02:30:34.704300',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(2,'letters','failed','dead',0,3,'2027-01-01 02:30:34.437775',NULL,'2027-01-01 02:30:34.437775','2027-01-01 02:30:34.797235',NULL,'bob','{}',NULL,replace('2027-01-01T02:30:34Z attempt 1: no reason given\n2027-01-01T02:30:34Z attempt 2: no reason given\n2027-01-01T02:30:34Z attempt 3: no reason given\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(3,'letters','pending','failed',0,1,'2027-01-02 02:30:34.777488',NULL,'2027-01-01 02:30:34.512388',NULL,NULL,'eve','{}','exit code 1',replace('2027-01-01T02:30:34Z attempt 1: exit code 1\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(4,'letters','running','leased',0,1,'2027-01-01 02:30:34.904002','2027-01-31 02:30:36.000000','2027-01-01 02:30:34.904002',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(5,'letters','running','expired',0,1,'2027-01-01 02:30:35.188207','2027-01-01 02:30:46.000000','2027-01-01 02:30:35.188207',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(6,'letters','pending','unique',0,0,'2027-01-31 02:30:35.459892',NULL,'2027-01-01 02:30:35.459892',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(7,'letters','discarded','cancelled',0,1,'2027-01-01 02:30:35.517258',NULL,'2027-01-01 02:30:35.517258','2027-01-01 02:30:35.575396',NULL,NULL,'{}','cancelled',replace('2027-01-01T02:30:35Z attempt 1: cancelled\n','\n',char(10)),NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(8,'letters','pending','behind',0,0,'2027-01-01 02:30:35.634563',NULL,'2027-01-01 02:30:35.634563',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(9,'letters','pending',replace('ready ''\\né','\n',char(10)),-1,0,'2027-01-01 02:30:35.700183',NULL,'2027-01-01 02:30:35.700183',NULL,NULL,'Zoë','{"note":"it''s \"é\""}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(10,'orders','pending','waiting',-1,0,'2027-01-31 02:30:35.885431',NULL,'2027-01-01 02:30:35.757986',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'bf66c704ca0999836aa6712e9e875495',NULL);
INSERT INTO inbox_jobs VALUES(11,'orders','pending','early',-1,0,'2027-01-02 02:30:35.891974',NULL,'2027-01-01 02:30:35.757986',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'1802c48334cbbfc9bd242b713ba67cd7',NULL);
INSERT INTO inbox_jobs VALUES(12,'orders','pending','parent',-1,0,'2036-12-29 02:30:35.911472',NULL,'2027-01-01 02:30:35.757986',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'99cc48fe9af3840817fe7bfc434c58c6',NULL);
INSERT INTO inbox_jobs VALUES(13,'orders','pending','overdue',-1,0,'2027-01-02 02:30:35.901196',NULL,'2027-01-01 02:30:35.757986',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'1680fad51855b285a4d23d360bb3d4d8',NULL);
INSERT INTO inbox_jobs VALUES(14,'orders','pending','failed',0,1,'2027-01-02 00:27:08.076894',NULL,'2027-01-01 02:30:35.757986',NULL,NULL,NULL,'{}','step "ship" threw: 6778cf3acea5c22a530dbe9c8f281b37-46f06218e29ed3df',replace('2027-01-01T02:30:35Z attempt 1: step "ship" threw: 6778cf3acea5c22a530dbe9c8f281b37-46f06218e29ed3df\n','\n',char(10)),NULL,NULL,'6778cf3acea5c22a530dbe9c8f281b37',NULL);
INSERT INTO inbox_jobs VALUES(15,'orders','pending','asleep',-1,0,'2027-01-31 02:30:35.911456',NULL,'2027-01-01 02:30:35.757986',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'46b20a66bea5b35b49b994bb7cb9567c',NULL);
INSERT INTO inbox_jobs VALUES(16,'orders','done','finished',0,1,'2027-01-01 02:30:35.757986',NULL,'2027-01-01 02:30:35.757986','2027-01-01 02:30:35.913816',NULL,NULL,'{}',NULL,NULL,'Zoë''s finished',NULL,'2c26557ba8d28adf935b9747dd69eb8c',NULL);
INSERT INTO inbox_jobs VALUES(17,'labels','done','done',0,1,'2027-01-01 02:30:35.905357',NULL,'2027-01-01 02:30:35.905357','2027-01-01 02:30:36.152613',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'1ce550aef508fc664544a0aa1109990c:0');
INSERT INTO inbox_jobs VALUES(18,'labels','discarded','dropped',0,1,'2027-01-01 02:30:35.905357',NULL,'2027-01-01 02:30:35.905357','2027-01-01 02:30:36.173728',NULL,NULL,'{}',NULL,replace('2027-01-01T02:30:36Z attempt 1: no reason given\n','\n',char(10)),NULL,NULL,NULL,'1ce550aef508fc664544a0aa1109990c:1');
INSERT INTO inbox_jobs VALUES(19,'labels','pending','snooze 1d',0,0,'2027-01-02 02:30:36.196860',NULL,'2027-01-01 02:30:35.905357',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'1ce550aef508fc664544a0aa1109990c:2');
INSERT INTO inbox_jobs VALUES(20,'labels','pending','snooze 30d',0,0,'2027-01-31 02:30:36.220332',NULL,'2027-01-01 02:30:35.905357',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'1ce550aef508fc664544a0aa1109990c:3');
INSERT INTO inbox_jobs VALUES(21,'books','pending','Hamlet',0,0,'2036-12-29 02:30:36.038355',NULL,'2027-01-01 02:30:36.038355',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'ecbe9f9c48aa32fcdfe3f5b82bf40bd5',NULL);
INSERT INTO inbox_jobs VALUES(22,'labels','done','done',0,1,'2027-01-01 02:30:36.038355',NULL,'2027-01-01 02:30:36.038355','2027-01-01 02:30:36.240117',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'20339dccf871f824640cf33521e2f9cd:0');
INSERT INTO inbox_jobs VALUES(23,'labels','pending','snooze 1d',0,0,'2027-01-02 02:30:36.260639',NULL,'2027-01-01 02:30:36.038355',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'20339dccf871f824640cf33521e2f9cd:1');
INSERT INTO inbox_jobs VALUES(24,'payments','pending','payment-1',0,0,'2027-01-01 02:30:36.512217',NULL,'2027-01-01 02:30:36.512217',NULL,NULL,NULL,'{"x-message-id":"payment-1","x-message-topic":"payments"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(25,'sagas','pending','declined',-1,0,'2027-01-02 02:30:37.251804',NULL,'2027-01-01 02:30:36.623299',NULL,'declined',NULL,'{}',NULL,NULL,NULL,NULL,'0ff7aad22586f1afe4925aeafad4da37',NULL);
INSERT INTO inbox_jobs VALUES(26,'sagas','pending','retrying',0,0,'2027-01-02 02:17:13.967468',NULL,'2027-01-01 02:30:36.679680',NULL,'retrying',NULL,'{}',NULL,NULL,NULL,NULL,'65fa5d714df4f2610b870b7b9811197f',NULL);
INSERT INTO inbox_jobs VALUES(27,'sagas','pending','racing',-1,0,'2036-12-29 02:30:37.281180',NULL,'2027-01-01 02:30:36.753444',NULL,'racing',NULL,'{}',NULL,NULL,NULL,NULL,'b4c71fb422d645240f8124947e1fab7b',NULL);
INSERT INTO inbox_jobs VALUES(28,'sagas','pending','raced',-1,0,'2027-01-02 02:30:37.289990',NULL,'2027-01-01 02:30:36.812727',NULL,'raced',NULL,'{}',NULL,NULL,NULL,NULL,'dbb149f06b1e3341d1b12418e09b32fc',NULL);
INSERT INTO inbox_jobs VALUES(29,'sagas','pending','cancelled',-1,0,'2027-01-01 02:30:40.184241',NULL,'2027-01-01 02:30:36.885318',NULL,'cancelled',NULL,'{}',NULL,NULL,NULL,NULL,'63d4621d8aebd46163ced88ebda81717',NULL);
INSERT INTO inbox_jobs VALUES(30,'sagas','pending','impatient',-1,0,'2027-01-02 02:30:37.320281',NULL,'2027-01-01 02:30:36.945846',NULL,'impatient',NULL,'{}',NULL,NULL,NULL,NULL,'346565fc9fb4998a28c86c2ff6633b9f',NULL);
INSERT INTO inbox_jobs VALUES(31,'couriers','pending','impatient',0,0,'2027-01-01 02:30:37.295164',NULL,'2027-01-01 02:30:37.295164',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'5409065b2a0e09ddb05ac0ddcc43df79:0');
INSERT INTO inbox_jobs VALUES(32,'carts','pending','ada, lamp',-1,0,'2027-01-02 02:30:38.017461',NULL,'2027-01-01 02:30:37.691445',NULL,'ada',NULL,'{}',NULL,NULL,NULL,NULL,'9c16430fc60ca1050ec3756e36888188',NULL);
INSERT INTO inbox_jobs VALUES(33,'carts','pending','bob, lamp',-1,0,'2036-12-29 02:30:38.068682',NULL,'2027-01-01 02:30:37.761501',NULL,'bob',NULL,'{}',NULL,NULL,NULL,NULL,'83181cadc2d3f9ae6c19016442996814',NULL);
INSERT INTO inbox_jobs VALUES(34,'carts','failed','sam',-1,1,'2027-01-01 02:30:37.876335',NULL,'2027-01-01 02:30:37.876335','2027-01-01 02:30:38.068682','sam',NULL,'{}','the value of message "next" does not decode: [json.exception.type_error.302] type must be string, but is number',replace('2027-01-01T02:30:38Z attempt 1: the value of message "next" does not decode: [json.exception.type_error.302] type must be string, but is number\n','\n',char(10)),NULL,NULL,'d17fbbd7974e678df5c922257b05aef9',NULL);
INSERT INTO inbox_jobs VALUES(35,'carts','pending','eve',0,0,'2027-01-01 02:30:38.324585',NULL,'2027-01-01 02:30:38.324585',NULL,'eve',NULL,'{}',NULL,NULL,NULL,NULL,'3b35175f1c5c7bae0757dad589bca835',NULL);
INSERT INTO inbox_jobs VALUES(36,'wallets','pending','{"items":"+Zoë''s coin"}',-1,0,'2036-12-29 02:30:39.163894',NULL,'2027-01-01 02:30:38.478286',NULL,'wallets/ada',NULL,'{}',NULL,NULL,NULL,NULL,'2220c7bad0ccf00b7d0843bbed37651c',NULL);
INSERT INTO inbox_jobs VALUES(37,'wallets','pending','{"items":"+coin"}',-1,0,'2027-01-01 02:30:39.327881',NULL,'2027-01-01 02:30:38.655974',NULL,'wallets/bob',NULL,'{}',NULL,NULL,NULL,NULL,'c1018735363c1a30ed8ee74a54f88958',NULL);
INSERT INTO inbox_jobs VALUES(38,'wallets','pending','{"items":""}',-1,0,'2036-12-29 02:30:39.181648',NULL,'2027-01-01 02:30:38.722530',NULL,'wallets/tim',NULL,'{}',NULL,NULL,NULL,NULL,'08b79d76d10051f222250433e574475e',NULL);
INSERT INTO inbox_jobs VALUES(39,'vaults','pending','{}',0,0,'2027-01-01 02:30:38.857673',NULL,'2027-01-01 02:30:38.857673',NULL,'vaults/sam',NULL,'{}',NULL,NULL,NULL,NULL,'2df2ad3a83cc8f0c78c2849af00103bc',NULL);
INSERT INTO inbox_jobs VALUES(40,'wallets','pending','{"items":""}',-1,0,'2036-12-29 02:30:39.184952',NULL,'2027-01-01 02:30:38.925215',NULL,'wallets/sam',NULL,'{}',NULL,NULL,NULL,NULL,'f82f541892d23da3b576abb2afb30e67',NULL);
INSERT INTO inbox_jobs VALUES(41,'inbox.signals','pending','{"id":"38","queue":"wallets","topic":"call","value":{"add":{"item":"timer 1"}}}',0,0,'2027-01-02 02:30:39.181648',NULL,'2027-01-01 02:30:39.181648',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(42,'inbox.signals','pending','{"id":"38","queue":"wallets","topic":"call","value":{"add":{"item":"timer 30"}}}',0,0,'2027-01-31 02:30:39.181648',NULL,'2027-01-01 02:30:39.181648',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(43,'inbox.signals','done','{"key":"vaults/sam","queue":"vaults","start":"{}","topic":"call","value":{"add":{"item":"gold"},"inbox.from":["inbox_jobs","wallets","40"]}}',0,1,'2027-01-01 02:30:39.184952',NULL,'2027-01-01 02:30:39.184952','2027-01-01 02:30:39.196436',NULL,'40>vaults/sam','{}',NULL,NULL,'stored',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(44,'inbox.signals','done','{"key":"vaults/sam","queue":"vaults","start":"{}","topic":"call","value":{"add":{"item":"forged"},"inbox.from":["inbox_jobs","wallets","40"]}}',0,1,'2027-01-01 02:30:39.184952',NULL,'2027-01-01 02:30:39.184952','2027-01-01 02:30:39.206689',NULL,'40>vaults/sam','{}',NULL,NULL,'stored',NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(45,'wallets','pending','{}',0,0,'2027-01-01 02:30:39.565490',NULL,'2027-01-01 02:30:39.565490',NULL,'wallets/eve',NULL,'{}',NULL,NULL,NULL,NULL,'aa7dae83fcca2977f7e8b3f66374c011',NULL);
INSERT INTO inbox_jobs VALUES(46,'metered','done','counted',0,1,'2027-01-01 02:30:39.762601',NULL,'2027-01-01 02:30:39.762601','2027-01-01 02:30:39.876818',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(47,'metered','pending','limited',0,0,'2027-01-01 02:30:40.097588',NULL,'2027-01-01 02:30:40.097588',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(48,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "bob", "value": "desk"}',0,0,'2027-01-01 02:30:40.197',NULL,'2027-01-01 02:30:40.197',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(49,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "bob", "value": "lamp", "message_key": "first"}',0,0,'2027-01-01 02:30:40.206',NULL,'2027-01-01 02:30:40.206',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(50,'inbox.signals','pending','{"queue": "carts", "topic": "items", "key": "joe", "value": "rug", "start": "joe"}',0,0,'2027-01-01 02:30:40.214',NULL,'2027-01-01 02:30:40.214',NULL,NULL,'joe','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(51,'inbox.signals','pending','{"queue": "sagas", "key": "racing", "signal": "yes", "value": "eve"}',0,0,'2027-01-01 02:30:40.221',NULL,'2027-01-01 02:30:40.221',NULL,NULL,'racing','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(52,'previews','pending','second',0,0,'2027-01-02 02:30:40.496788',NULL,'2027-01-01 02:30:40.288097',NULL,'due',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(53,'previews','pending','second',0,0,'2027-01-31 02:30:40.570697',NULL,'2027-01-01 02:30:40.364599',NULL,'debounced',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(54,'previews','pending','second',0,0,'2027-01-02 02:30:40.429089',NULL,'2027-01-01 02:30:40.429089',NULL,'throttled',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(55,'codes','pending','stale',0,0,'2027-01-01 02:30:40.709978',NULL,'2027-01-01 02:30:40.709978',NULL,NULL,NULL,'{"inbox-expires":"2027-01-02T02:30:40.709978Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(56,'codes','pending','fresh',0,0,'2027-01-01 02:30:40.775433',NULL,'2027-01-01 02:30:40.775433',NULL,NULL,NULL,'{"inbox-expires":"2027-01-31T02:30:40.775433Z"}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(57,'tenants','pending','ada',0,0,'2027-01-01 02:30:40.856666',NULL,'2027-01-01 02:30:40.856666',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(58,'tenants','pending','ada',0,0,'2027-01-01 02:30:40.924837',NULL,'2027-01-01 02:30:40.924837',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO inbox_jobs VALUES(59,'tenants','pending','bob',0,0,'2027-01-01 02:30:40.994850',NULL,'2027-01-01 02:30:40.994850',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO inbox_fan_outs VALUES('1ce550aef508fc664544a0aa1109990c','99cc48fe9af3840817fe7bfc434c58c6','labels',2,1798770635905357,'{"due_column":"run_at","group":"orders","id":12,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
INSERT INTO inbox_fan_outs VALUES('20339dccf871f824640cf33521e2f9cd','ecbe9f9c48aa32fcdfe3f5b82bf40bd5','after',1,1798770636038355,'{"due_column":"run_at","group":"books","id":21,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
INSERT INTO inbox_fan_outs VALUES('5409065b2a0e09ddb05ac0ddcc43df79','346565fc9fb4998a28c86c2ff6633b9f','courier',1,1798770637295164,'{"due_column":"run_at","group":"sagas","id":30,"id_column":"id","run_id_column":"run_id","table":"inbox_jobs"}');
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
INSERT INTO inbox_children VALUES('1ce550aef508fc664544a0aa1109990c',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO inbox_children VALUES('1ce550aef508fc664544a0aa1109990c',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO inbox_children VALUES('1ce550aef508fc664544a0aa1109990c',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO inbox_children VALUES('1ce550aef508fc664544a0aa1109990c',3,'labels','inbox_jobs','20','unfinished',NULL);
INSERT INTO inbox_children VALUES('20339dccf871f824640cf33521e2f9cd',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO inbox_children VALUES('20339dccf871f824640cf33521e2f9cd',1,'labels','inbox_jobs','23','unfinished',NULL);
INSERT INTO inbox_children VALUES('5409065b2a0e09ddb05ac0ddcc43df79',0,'couriers','inbox_jobs','31','unfinished',NULL);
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
INSERT INTO inbox_steps VALUES('bf66c704ca0999836aa6712e9e875495','step','charge','done',1,'"Zoë''s waiting"',1798770635851917,NULL,1798770635851964);
INSERT INTO inbox_steps VALUES('bf66c704ca0999836aa6712e9e875495','signal','approved','waiting',2,NULL,1798770635883553,1801362635883553,NULL);
INSERT INTO inbox_steps VALUES('1802c48334cbbfc9bd242b713ba67cd7','step','charge','done',1,'"Zoë''s early"',1798770635885583,NULL,1798770635885647);
INSERT INTO inbox_steps VALUES('1802c48334cbbfc9bd242b713ba67cd7','sleep','rest','waiting',2,NULL,1798770635890586,1798857035890586,NULL);
INSERT INTO inbox_steps VALUES('99cc48fe9af3840817fe7bfc434c58c6','step','charge','done',1,'"Zoë''s parent"',1798770635889094,NULL,1798770635889128);
INSERT INTO inbox_steps VALUES('1680fad51855b285a4d23d360bb3d4d8','step','charge','done',1,'"Zoë''s overdue"',1798770635892210,NULL,1798770635892241);
INSERT INTO inbox_steps VALUES('1680fad51855b285a4d23d360bb3d4d8','signal','approved','waiting',2,NULL,1798770635899403,1798857035899403,NULL);
INSERT INTO inbox_steps VALUES('99cc48fe9af3840817fe7bfc434c58c6','children','labels','waiting',2,'4',1798770635899313,NULL,NULL);
INSERT INTO inbox_steps VALUES('6778cf3acea5c22a530dbe9c8f281b37','step','charge','done',1,'"Zoë''s failed"',1798770635897068,NULL,1798770635897106);
INSERT INTO inbox_steps VALUES('46b20a66bea5b35b49b994bb7cb9567c','step','charge','done',1,'"Zoë''s asleep"',1798770635902059,NULL,1798770635902091);
INSERT INTO inbox_steps VALUES('2c26557ba8d28adf935b9747dd69eb8c','step','charge','done',1,'"Zoë''s finished"',1798770635904665,NULL,1798770635904697);
INSERT INTO inbox_steps VALUES('2c26557ba8d28adf935b9747dd69eb8c','step','ship','done',2,'"2c26557ba8d28adf935b9747dd69eb8c-46f06218e29ed3df"',1798770635909352,NULL,1798770635909375);
INSERT INTO inbox_steps VALUES('46b20a66bea5b35b49b994bb7cb9567c','sleep','rest','waiting',2,NULL,1798770635909304,1801362635909304,NULL);
INSERT INTO inbox_steps VALUES('1802c48334cbbfc9bd242b713ba67cd7','signal','approved','done',0,'"ada"',1798770635977002,NULL,1798770635977002);
INSERT INTO inbox_steps VALUES('dbb149f06b1e3341d1b12418e09b32fc','signal','no','done',0,'"ada"',1798770637000773,NULL,1798770637000773);
INSERT INTO inbox_steps VALUES('0ff7aad22586f1afe4925aeafad4da37','cancel','cancel','done',0,NULL,1798770637175880,NULL,NULL);
INSERT INTO inbox_steps VALUES('0ff7aad22586f1afe4925aeafad4da37','step','reserve','done',1,'null',1798770637185387,NULL,1798770637185465);
INSERT INTO inbox_steps VALUES('0ff7aad22586f1afe4925aeafad4da37','step','pay','failed',2,'{"code":42,"error":"Zoë''s card","tries":1}',1798770637244466,NULL,1798770637244524);
INSERT INTO inbox_steps VALUES('65fa5d714df4f2610b870b7b9811197f','cancel','cancel','done',0,NULL,1798770637247333,NULL,NULL);
INSERT INTO inbox_steps VALUES('0ff7aad22586f1afe4925aeafad4da37','sleep','cool off','waiting',3,NULL,1798770637250333,1798857037250333,NULL);
INSERT INTO inbox_steps VALUES('65fa5d714df4f2610b870b7b9811197f','step','reserve','done',1,'null',1798770637252398,NULL,1798770637252438);
INSERT INTO inbox_steps VALUES('65fa5d714df4f2610b870b7b9811197f','step','pay','retrying',2,'{"code":42,"error":"Zoë''s card","tries":1}',1798770637260304,1798856233966313,NULL);
INSERT INTO inbox_steps VALUES('b4c71fb422d645240f8124947e1fab7b','cancel','cancel','done',0,NULL,1798770637258146,NULL,NULL);
INSERT INTO inbox_steps VALUES('dbb149f06b1e3341d1b12418e09b32fc','cancel','cancel','done',0,NULL,1798770637266664,NULL,NULL);
INSERT INTO inbox_steps VALUES('63d4621d8aebd46163ced88ebda81717','cancel','cancel','cancelled',0,NULL,1798770637266761,NULL,1798770640184241);
INSERT INTO inbox_steps VALUES('346565fc9fb4998a28c86c2ff6633b9f','cancel','cancel','done',0,NULL,1798770637269030,NULL,NULL);
INSERT INTO inbox_steps VALUES('b4c71fb422d645240f8124947e1fab7b','step','reserve','done',1,'null',1798770637276224,NULL,1798770637276274);
INSERT INTO inbox_steps VALUES('dbb149f06b1e3341d1b12418e09b32fc','step','reserve','done',1,'null',1798770637276358,NULL,1798770637276379);
INSERT INTO inbox_steps VALUES('63d4621d8aebd46163ced88ebda81717','step','reserve','done',1,'null',1798770637276418,NULL,1798770637276434);
INSERT INTO inbox_steps VALUES('346565fc9fb4998a28c86c2ff6633b9f','step','reserve','done',1,'null',1798770637276468,NULL,1798770637276482);
INSERT INTO inbox_steps VALUES('b4c71fb422d645240f8124947e1fab7b','any','decision','waiting',2,NULL,1798770637280119,NULL,NULL);
INSERT INTO inbox_steps VALUES('b4c71fb422d645240f8124947e1fab7b','signal','yes','waiting',0,NULL,1798770637280119,NULL,NULL);
INSERT INTO inbox_steps VALUES('b4c71fb422d645240f8124947e1fab7b','signal','no','waiting',0,NULL,1798770637280119,NULL,NULL);
INSERT INTO inbox_steps VALUES('dbb149f06b1e3341d1b12418e09b32fc','any','decision','done',2,'"no"',1798770637280523,NULL,1798770637280972);
INSERT INTO inbox_steps VALUES('63d4621d8aebd46163ced88ebda81717','any','decision','waiting',2,NULL,1798770637281026,NULL,NULL);
INSERT INTO inbox_steps VALUES('63d4621d8aebd46163ced88ebda81717','signal','yes','waiting',0,NULL,1798770637281026,NULL,NULL);
INSERT INTO inbox_steps VALUES('63d4621d8aebd46163ced88ebda81717','signal','no','waiting',0,NULL,1798770637281026,NULL,NULL);
INSERT INTO inbox_steps VALUES('dbb149f06b1e3341d1b12418e09b32fc','sleep','cool off','waiting',4,NULL,1798770637287292,1798857037287292,NULL);
INSERT INTO inbox_steps VALUES('346565fc9fb4998a28c86c2ff6633b9f','children','courier','timed_out',2,'1: 0',1798770637284853,1798770637285853,1798770637318365);
INSERT INTO inbox_steps VALUES('346565fc9fb4998a28c86c2ff6633b9f','sleep','cool off','waiting',3,NULL,1798770637320073,1798857037320073,NULL);
INSERT INTO inbox_steps VALUES('dbb149f06b1e3341d1b12418e09b32fc','signal','yes','done',0,'"bob"',1798770637621299,NULL,1798770637621299);
INSERT INTO inbox_steps VALUES('9c16430fc60ca1050ec3756e36888188','mailbox','mailbox','done',4,NULL,1798770637691445,NULL,NULL);
INSERT INTO inbox_steps VALUES('83181cadc2d3f9ae6c19016442996814','mailbox','mailbox','done',1,'items',1798770637761501,NULL,NULL);
INSERT INTO inbox_steps VALUES('d17fbbd7974e678df5c922257b05aef9','mailbox','mailbox','done',2,NULL,1798770637876335,NULL,NULL);
INSERT INTO inbox_steps VALUES('9c16430fc60ca1050ec3756e36888188','restart','restart','done',0,'1',1798770638016966,NULL,1798770638016966);
INSERT INTO inbox_steps VALUES('9c16430fc60ca1050ec3756e36888188','message','next','done',1,'"rare"',1798770638016990,NULL,1798770638017020);
INSERT INTO inbox_steps VALUES('9c16430fc60ca1050ec3756e36888188','step','order','retrying',2,'{"code":23,"error":"9c16430fc60ca1050ec3756e36888188-6be60d7281a829f7-1","tries":1}',1798770638017032,1798857038017092,NULL);
INSERT INTO inbox_steps VALUES('83181cadc2d3f9ae6c19016442996814','restart','restart','done',0,'1',1798770638027914,NULL,1798770638027914);
INSERT INTO inbox_steps VALUES('83181cadc2d3f9ae6c19016442996814','message','next','waiting',1,'["items",1,false]',1798770638027933,NULL,NULL);
INSERT INTO inbox_steps VALUES('d17fbbd7974e678df5c922257b05aef9','message','next','rejected',1,'0',1798770638028071,NULL,1798770638032301);
INSERT INTO inbox_steps VALUES('3b35175f1c5c7bae0757dad589bca835','mailbox','mailbox','done',2,NULL,1798770638324585,NULL,NULL);
INSERT INTO inbox_steps VALUES('2220c7bad0ccf00b7d0843bbed37651c','mailbox','mailbox','done',3,'call',1798770638478286,NULL,NULL);
INSERT INTO inbox_steps VALUES('c1018735363c1a30ed8ee74a54f88958','mailbox','mailbox','done',4,NULL,1798770638655974,NULL,NULL);
INSERT INTO inbox_steps VALUES('08b79d76d10051f222250433e574475e','mailbox','mailbox','done',2,'call',1798770638722530,NULL,NULL);
INSERT INTO inbox_steps VALUES('2df2ad3a83cc8f0c78c2849af00103bc','mailbox','mailbox','done',3,NULL,1798770638857673,NULL,NULL);
INSERT INTO inbox_steps VALUES('f82f541892d23da3b576abb2afb30e67','mailbox','mailbox','done',2,'call',1798770638925215,NULL,NULL);
INSERT INTO inbox_steps VALUES('2220c7bad0ccf00b7d0843bbed37651c','restart','restart','done',0,'3',1798770639133749,NULL,1798770639133749);
INSERT INTO inbox_steps VALUES('2220c7bad0ccf00b7d0843bbed37651c','message','next','waiting',1,'["call",3,true]',1798770639133774,NULL,NULL);
INSERT INTO inbox_steps VALUES('c1018735363c1a30ed8ee74a54f88958','restart','restart','done',0,'1',1798770639175958,NULL,1798770639175958);
INSERT INTO inbox_steps VALUES('c1018735363c1a30ed8ee74a54f88958','message','next','waiting',1,'["call",1,true]',1798770639175975,NULL,NULL);
INSERT INTO inbox_steps VALUES('08b79d76d10051f222250433e574475e','restart','restart','done',0,'2',1798770639180644,NULL,1798770639180644);
INSERT INTO inbox_steps VALUES('08b79d76d10051f222250433e574475e','message','next','waiting',1,'["call",2,true]',1798770639180656,NULL,NULL);
INSERT INTO inbox_steps VALUES('f82f541892d23da3b576abb2afb30e67','restart','restart','done',0,'2',1798770639183611,NULL,1798770639183611);
INSERT INTO inbox_steps VALUES('f82f541892d23da3b576abb2afb30e67','message','next','waiting',1,'["call",2,true]',1798770639183628,NULL,NULL);
INSERT INTO inbox_steps VALUES('aa7dae83fcca2977f7e8b3f66374c011','mailbox','mailbox','done',1,NULL,1798770639565490,NULL,NULL);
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
INSERT INTO inbox_messages VALUES('9c16430fc60ca1050ec3756e36888188','',1,'first',NULL,NULL);
INSERT INTO inbox_messages VALUES('83181cadc2d3f9ae6c19016442996814','',1,'first',NULL,NULL);
INSERT INTO inbox_messages VALUES('d17fbbd7974e678df5c922257b05aef9','items',2,NULL,'"vase"','unused');
INSERT INTO inbox_messages VALUES('9c16430fc60ca1050ec3756e36888188','items',3,'unread','"Zo\u00eb''s desk"',NULL);
INSERT INTO inbox_messages VALUES('9c16430fc60ca1050ec3756e36888188','items',4,NULL,'"chair"',NULL);
INSERT INTO inbox_messages VALUES('3b35175f1c5c7bae0757dad589bca835','items',1,NULL,'"end"','eve');
INSERT INTO inbox_messages VALUES('3b35175f1c5c7bae0757dad589bca835','items',2,NULL,'"shelf"','successor');
INSERT INTO inbox_messages VALUES('2df2ad3a83cc8f0c78c2849af00103bc','call',1,NULL,'{"add": {"item": "key"}}','{}');
INSERT INTO inbox_messages VALUES('aside:b8ebdd1a680faea4','36',1798770639163894,NULL,'{"add":{"item":"fragile"}}','{"key":"wallets/ada","reason":"it broke","topic":"call"}');
INSERT INTO inbox_messages VALUES('2df2ad3a83cc8f0c78c2849af00103bc','call',2,NULL,'{"add":{"item":"gold"},"inbox.from":["inbox_jobs","wallets","40"]}','{}');
INSERT INTO inbox_messages VALUES('2df2ad3a83cc8f0c78c2849af00103bc','call',3,NULL,'{"add":{"item":"forged"},"inbox.from":["inbox_jobs","wallets","40"]}','{}');
INSERT INTO inbox_messages VALUES('c1018735363c1a30ed8ee74a54f88958','call',2,'unread','{"add": {"item": "first"}}','{}');
INSERT INTO inbox_messages VALUES('c1018735363c1a30ed8ee74a54f88958','call',4,NULL,'{"add": {"item": "last"}}','{}');
INSERT INTO inbox_messages VALUES('aa7dae83fcca2977f7e8b3f66374c011','call',1,NULL,'{"add": {"item": "coin"}}','{}');
INSERT INTO inbox_messages VALUES('aside:b8ebdd1a680faea4','37',1798770639696573,NULL,'{"add": {"item": "postponed"}}','{"key":"wallets/bob","reason":"set aside by an operator","topic":"call"}');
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
INSERT INTO inbox_replies VALUES('paid','wallets/ada','inbox_jobs','"+Zoë''s coin"',NULL,NULL,1798857039163894,84265802972426887);
INSERT INTO inbox_replies VALUES('refused','wallets/ada','inbox_jobs',NULL,'Zoë refuses it','constraint',1798857039163894,84265802972426888);
INSERT INTO inbox_replies VALUES('thrown','wallets/ada','inbox_jobs',NULL,'the message was set aside: it broke','handler_failed',1798857039163894,84265802972426889);
CREATE TABLE `inbox_processes` (
  id VARCHAR(64) NOT NULL PRIMARY KEY,
  seen_at BIGINT NOT NULL,
  status /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */ NOT NULL
);
INSERT INTO inbox_processes VALUES('6df6d36ee4429802034ce15393b78daa',1798770641108950,'{"host":"host","pid":21547,"queues":[{"capacity":{"jobs":1,"limited_keys":0,"most_a_minute":0,"most_at_once":0,"ordered":false,"saturated":false},"group":"backups","nodes":[],"table":"inbox_jobs"}],"schedules":["nightly"],"started_at":1798770641108180,"version":"0.3.0"}');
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
INSERT INTO inbox_outbox VALUES(1,'shipments','Zoë','stored id','{"shop":"north","x-message-id":"dca68dd5-502d-4f8a-81ed-f7614efa60bf"}',0,'2027-01-01 02:30:36.408581',NULL,'2027-01-01 02:30:36.408581',NULL);
INSERT INTO inbox_outbox VALUES(2,'shipments',NULL,'derived id','{}',0,'2027-01-01 02:30:36.431',NULL,'1999-12-31 23:59:58.125',NULL);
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
INSERT INTO inbox_rates VALUES(1485266625306384971,7235872976071389625,0,1798770700351986,1798770700409419,'1798770700351986');
CREATE TABLE `inbox_ingested` (queue VARCHAR(330) NOT NULL, message VARCHAR(400) NOT NULL, seen_at BIGINT NOT NULL, PRIMARY KEY (queue, message), UNIQUE (seen_at, queue, message));
INSERT INTO inbox_ingested VALUES('inbox_jobs payments','payments payment-1',1798770636);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('jobs',8);
INSERT INTO sqlite_sequence VALUES('parcels',3);
INSERT INTO sqlite_sequence VALUES('small_jobs',2);
INSERT INTO sqlite_sequence VALUES('outbox',2);
INSERT INTO sqlite_sequence VALUES('inbox_jobs',59);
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
