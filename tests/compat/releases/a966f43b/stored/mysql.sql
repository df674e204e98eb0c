-- Recorded 2026-12-27 by a966f43b.
SET sql_mode = '';
/*M!999999\- enable the sandbox mode */ 
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `dead_parcels` (
  `id` bigint(20) NOT NULL,
  `customer` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,
  `due` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `attempt` int(11) NOT NULL DEFAULT 1,
  `payload` longblob DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `dead_parcels` VALUES (1,'ada','2026-12-27 06:40:23.444122',4,0x64656164);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_children` (
  `fan_out_key` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `ordinal` bigint(20) NOT NULL,
  `queue` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `job_table` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `job_id` mediumtext NOT NULL,
  `state` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `outcome` mediumtext DEFAULT NULL,
  PRIMARY KEY (`fan_out_key`,`ordinal`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_children` VALUES ('018ece0f89d53849c9677ab518cdacde',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO `inbox_children` VALUES ('018ece0f89d53849c9677ab518cdacde',1,'labels','inbox_jobs','23','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('730a9f75afdc9b6a46277602cd482ec5',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO `inbox_children` VALUES ('730a9f75afdc9b6a46277602cd482ec5',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO `inbox_children` VALUES ('730a9f75afdc9b6a46277602cd482ec5',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('730a9f75afdc9b6a46277602cd482ec5',3,'labels','inbox_jobs','20','unfinished',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_control` (
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `name` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `value` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  PRIMARY KEY (`kind`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_control` VALUES ('pause','small_jobs exports','2026-12-27T06:40:24Z by user@host (scoped)');
INSERT INTO `inbox_control` VALUES ('schedule','daily-report','2026-12-27T06:40:24.674400Z');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','small_jobs | reports | daily-report','2026-12-27T06:40:24.674400Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO `inbox_control` VALUES ('schedule_mark','daily-report','-');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_fan_outs` (
  `fan_out_key` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `run_id` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `name` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `remaining` bigint(20) NOT NULL,
  `added_us` bigint(20) NOT NULL,
  `parent` mediumtext NOT NULL,
  PRIMARY KEY (`fan_out_key`),
  UNIQUE KEY `run_id` (`run_id`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_fan_outs` VALUES ('018ece0f89d53849c9677ab518cdacde','a5f00d02460d2c782a3da620b30dbd17','after',1,1798353627063290,'{\"due_column\":\"run_at\",\"group\":\"books\",\"id\":21,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
INSERT INTO `inbox_fan_outs` VALUES ('730a9f75afdc9b6a46277602cd482ec5','f77c20a6ae71000c2abc329a939d3858','labels',2,1798353626859737,'{\"due_column\":\"run_at\",\"group\":\"orders\",\"id\":12,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_ingested` (
  `queue` varchar(330) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `message` varchar(400) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `seen_at` bigint(20) NOT NULL,
  PRIMARY KEY (`queue`,`message`),
  UNIQUE KEY `seen_at` (`seen_at`,`queue`,`message`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_ingested` VALUES ('inbox_jobs payments','payments payment-1',1798353627);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_jobs` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `status` varchar(20) NOT NULL DEFAULT 'pending',
  `payload` longtext NOT NULL DEFAULT '',
  `priority` int(11) NOT NULL DEFAULT 0,
  `attempts` int(11) NOT NULL DEFAULT 0,
  `run_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `locked_until` datetime(6) NOT NULL DEFAULT '1970-01-01 00:00:00.000000',
  `created_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `finished_at` datetime(6) DEFAULT NULL,
  `unique_key` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin DEFAULT NULL,
  `partition_key` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin DEFAULT NULL,
  `headers` longtext NOT NULL DEFAULT '{}' CHECK (json_valid(`headers`)),
  `last_error` text DEFAULT NULL,
  `errors` text DEFAULT NULL,
  `result` mediumtext DEFAULT NULL,
  `progress` text DEFAULT NULL,
  `run_id` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin DEFAULT NULL,
  `parent` varchar(255) DEFAULT NULL,
  `active_key` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin GENERATED ALWAYS AS (if(`finished_at` is null,`unique_key`,NULL)) STORED,
  `key_locked_until` datetime(6) GENERATED ALWAYS AS (if(`partition_key` is null,NULL,`locked_until`)) STORED,
  PRIMARY KEY (`id`),
  UNIQUE KEY `inbox_jobs_unique` (`active_key`),
  KEY `inbox_jobs_key` (`queue`,`finished_at`,`partition_key`,`id`),
  KEY `inbox_jobs_leased` (`queue`,`key_locked_until`),
  KEY `inbox_jobs_claim` (`queue`,`finished_at`,`priority`,`run_at`,`id`),
  KEY `inbox_jobs_keys` (`unique_key`,`finished_at`)
) ENGINE=InnoDB AUTO_INCREMENT=25 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin COMMENT='libinbox standard table, version 1';
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_jobs` VALUES (1,'letters','done','done',0,1,'2026-12-27 06:40:25.600484','1970-01-01 00:00:00.000000','2026-12-27 06:40:25.600484','2026-12-27 06:40:25.867861',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (2,'letters','failed','dead',0,3,'2026-12-27 06:40:25.653865','1970-01-01 00:00:00.000000','2026-12-27 06:40:25.653865','2026-12-27 06:40:25.956596',NULL,'bob','{}',NULL,'2026-12-27T06:40:25Z attempt 1: no reason given\n2026-12-27T06:40:25Z attempt 2: no reason given\n2026-12-27T06:40:25Z attempt 3: no reason given\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (3,'letters','pending','failed',0,1,'2026-12-28 06:40:25.930239','1970-01-01 00:00:00.000000','2026-12-27 06:40:25.713071',NULL,NULL,'eve','{}','exit code 1','2026-12-27T06:40:25Z attempt 1: exit code 1\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (4,'letters','running','leased',0,1,'2026-12-27 06:40:26.127500','2027-01-26 06:40:27.000000','2026-12-27 06:40:26.127500',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-26 06:40:27.000000');
INSERT INTO `inbox_jobs` VALUES (5,'letters','running','expired',0,1,'2026-12-27 06:40:26.281737','2026-12-27 06:40:37.000000','2026-12-27 06:40:26.281737',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2026-12-27 06:40:37.000000');
INSERT INTO `inbox_jobs` VALUES (6,'letters','pending','unique',0,0,'2027-01-26 06:40:26.460544','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.460544',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,'weekly',NULL);
INSERT INTO `inbox_jobs` VALUES (7,'letters','discarded','cancelled',0,1,'2026-12-27 06:40:26.514270','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.514270','2026-12-27 06:40:26.579571',NULL,NULL,'{}','cancelled','2026-12-27T06:40:26Z attempt 1: cancelled\n',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (8,'letters','pending','behind',0,0,'2026-12-27 06:40:26.638465','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.638465',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (9,'letters','pending','ready \'\\\né',-1,0,'2026-12-27 06:40:26.687672','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.687672',NULL,NULL,'Zoë','{\"note\":\"it\'s \\\"é\\\"\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (10,'orders','pending','waiting',0,0,'2027-01-26 06:40:26.849842','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.743249',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'5893131bb3a9eff2731b9ed18afc5cbb',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (11,'orders','pending','early',0,0,'2026-12-28 06:40:26.854746','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.743249',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'51cfedee2bfa1652e8b179b75a2fedbc',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (12,'orders','pending','parent',0,0,'2036-12-24 06:40:26.871225','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.743249',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'f77c20a6ae71000c2abc329a939d3858',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (13,'orders','pending','overdue',0,0,'2026-12-28 06:40:26.860300','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.743249',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'92253c228bef7b127bd24e20fbf88e22',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (14,'orders','pending','failed',0,1,'2026-12-28 04:36:59.042627','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.743249',NULL,NULL,NULL,'{}','step \"ship\" threw: dd4dcb51f7a72603cef55d3a0a981ad1-46f06218e29ed3df','2026-12-27T06:40:26Z attempt 1: step \"ship\" threw: dd4dcb51f7a72603cef55d3a0a981ad1-46f06218e29ed3df\n',NULL,NULL,'dd4dcb51f7a72603cef55d3a0a981ad1',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (15,'orders','pending','asleep',0,0,'2027-01-26 06:40:26.877205','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.743249',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'5cea9fc8a7881554711f0ea618254415',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (16,'orders','done','finished',0,1,'2026-12-27 06:40:26.743249','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.743249','2026-12-27 06:40:26.887429',NULL,NULL,'{}',NULL,NULL,'Zoë\'s finished',NULL,'40bc7ccb711412a4eb2265ed8e835975',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (17,'labels','done','done',0,1,'2026-12-27 06:40:26.859737','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.859737','2026-12-27 06:40:27.161884',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'730a9f75afdc9b6a46277602cd482ec5:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (18,'labels','discarded','dropped',0,1,'2026-12-27 06:40:26.859737','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.859737','2026-12-27 06:40:27.181611',NULL,NULL,'{}',NULL,'2026-12-27T06:40:27Z attempt 1: no reason given\n',NULL,NULL,NULL,'730a9f75afdc9b6a46277602cd482ec5:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (19,'labels','pending','snooze 1d',0,0,'2026-12-28 06:40:27.205763','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.859737',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'730a9f75afdc9b6a46277602cd482ec5:2',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (20,'labels','pending','snooze 30d',0,0,'2027-01-26 06:40:27.230463','1970-01-01 00:00:00.000000','2026-12-27 06:40:26.859737',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'730a9f75afdc9b6a46277602cd482ec5:3',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (21,'books','pending','Hamlet',0,0,'2036-12-24 06:40:27.063290','1970-01-01 00:00:00.000000','2026-12-27 06:40:27.063290',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'a5f00d02460d2c782a3da620b30dbd17',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (22,'labels','done','done',0,1,'2026-12-27 06:40:27.063290','1970-01-01 00:00:00.000000','2026-12-27 06:40:27.063290','2026-12-27 06:40:27.254762',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'018ece0f89d53849c9677ab518cdacde:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (23,'labels','pending','snooze 1d',0,0,'2026-12-28 06:40:27.279676','1970-01-01 00:00:00.000000','2026-12-27 06:40:27.063290',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'018ece0f89d53849c9677ab518cdacde:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (24,'payments','pending','payment-1',0,0,'2026-12-27 06:40:27.501712','1970-01-01 00:00:00.000000','2026-12-27 06:40:27.501712',NULL,NULL,NULL,'{\"x-message-id\":\"payment-1\",\"x-message-topic\":\"payments\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_outbox` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `name` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `partition_key` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin DEFAULT NULL,
  `payload` longtext NOT NULL DEFAULT '',
  `headers` longtext NOT NULL DEFAULT '{}' CHECK (json_valid(`headers`)),
  `attempts` int(11) NOT NULL DEFAULT 0,
  `run_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `locked_until` datetime(6) NOT NULL DEFAULT '1970-01-01 00:00:00.000000',
  `created_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `last_error` text DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `inbox_outbox_claim` (`name`,`run_at`,`id`),
  KEY `inbox_outbox_key` (`name`,`partition_key`,`id`),
  KEY `inbox_outbox_leased` (`name`,`locked_until`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin COMMENT='libinbox standard table, version 1';
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_outbox` VALUES (1,'shipments','Zoë','stored id','{\"shop\":\"north\",\"x-message-id\":\"13d1a4d9-8c68-450f-a85b-42f045997872\"}',0,'2026-12-27 06:40:27.364568','1970-01-01 00:00:00.000000','2026-12-27 06:40:27.364568',NULL);
INSERT INTO `inbox_outbox` VALUES (2,'shipments',NULL,'derived id','{}',0,'2026-12-27 06:40:27.389901','1970-01-01 00:00:00.000000','1999-12-31 23:59:58.125000',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_steps` (
  `run_id` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `kind` varchar(16) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `name` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `state` varchar(16) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `position` int(11) NOT NULL,
  `result` mediumtext DEFAULT NULL,
  `started_at` bigint(20) NOT NULL,
  `due_at` bigint(20) DEFAULT NULL,
  `ended_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`run_id`,`kind`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_steps` VALUES ('40bc7ccb711412a4eb2265ed8e835975','step','charge','done',1,'\"Zoë\'s finished\"',1798353626872600,NULL,1798353626872611);
INSERT INTO `inbox_steps` VALUES ('40bc7ccb711412a4eb2265ed8e835975','step','ship','done',2,'\"40bc7ccb711412a4eb2265ed8e835975-46f06218e29ed3df\"',1798353626877880,NULL,1798353626877892);
INSERT INTO `inbox_steps` VALUES ('51cfedee2bfa1652e8b179b75a2fedbc','signal','approved','done',0,'\"ada\"',1798353626947244,NULL,1798353626947244);
INSERT INTO `inbox_steps` VALUES ('51cfedee2bfa1652e8b179b75a2fedbc','sleep','rest','waiting',2,NULL,1798353626854681,1798440026854681,NULL);
INSERT INTO `inbox_steps` VALUES ('51cfedee2bfa1652e8b179b75a2fedbc','step','charge','done',1,'\"Zoë\'s early\"',1798353626853288,NULL,1798353626853304);
INSERT INTO `inbox_steps` VALUES ('5893131bb3a9eff2731b9ed18afc5cbb','signal','approved','waiting',2,NULL,1798353626849750,1800945626849750,NULL);
INSERT INTO `inbox_steps` VALUES ('5893131bb3a9eff2731b9ed18afc5cbb','step','charge','done',1,'\"Zoë\'s waiting\"',1798353626841959,NULL,1798353626842024);
INSERT INTO `inbox_steps` VALUES ('5cea9fc8a7881554711f0ea618254415','sleep','rest','waiting',2,NULL,1798353626875650,1800945626875650,NULL);
INSERT INTO `inbox_steps` VALUES ('5cea9fc8a7881554711f0ea618254415','step','charge','done',1,'\"Zoë\'s asleep\"',1798353626871296,NULL,1798353626871299);
INSERT INTO `inbox_steps` VALUES ('92253c228bef7b127bd24e20fbf88e22','signal','approved','waiting',2,NULL,1798353626859737,1798440026859737,NULL);
INSERT INTO `inbox_steps` VALUES ('92253c228bef7b127bd24e20fbf88e22','step','charge','done',1,'\"Zoë\'s overdue\"',1798353626855385,NULL,1798353626855394);
INSERT INTO `inbox_steps` VALUES ('dd4dcb51f7a72603cef55d3a0a981ad1','step','charge','done',1,'\"Zoë\'s failed\"',1798353626871266,NULL,1798353626871281);
INSERT INTO `inbox_steps` VALUES ('f77c20a6ae71000c2abc329a939d3858','children','labels','waiting',2,'4',1798353626856369,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('f77c20a6ae71000c2abc329a939d3858','step','charge','done',1,'\"Zoë\'s parent\"',1798353626854155,NULL,1798353626854165);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_workflow_versions` (
  `version` int(11) NOT NULL,
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_workflow_versions` VALUES (1);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `jobs` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `customer` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,
  `unique_key` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin DEFAULT NULL,
  `priority` int(11) NOT NULL DEFAULT 0,
  `due` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `attempt` int(11) NOT NULL DEFAULT 1,
  `locked_until` datetime(6) NOT NULL DEFAULT '1970-01-01 00:00:00.000000',
  `processed_at` datetime(6) DEFAULT NULL,
  `created_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `last_error` text DEFAULT NULL,
  `history` text DEFAULT NULL,
  `headers` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL DEFAULT '{}' CHECK (json_valid(`headers`)),
  `payload` longblob DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `jobs_unique` (`unique_key`),
  KEY `jobs_claim` (`queue`,`processed_at`,`priority`,`due`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=9 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `jobs` VALUES (1,'mails','ada',NULL,0,'2026-12-27 06:40:23.238259',2,'1970-01-01 00:00:00.000000','2026-12-27 06:40:23.595530','2026-12-27 06:40:23.238548',NULL,NULL,'{}',0x646F6E65);
INSERT INTO `jobs` VALUES (2,'mails.dead','ada',NULL,0,'2026-12-27 06:40:23.303342',4,'1970-01-01 00:00:00.000000',NULL,'2026-12-27 06:40:23.303695',NULL,'2026-12-27T06:40:23Z attempt 1: no reason given\n2026-12-27T06:40:23Z attempt 2: no reason given\n2026-12-27T06:40:23Z attempt 3: no reason given\n','{}',0x64656164);
INSERT INTO `jobs` VALUES (3,'mails','ada',NULL,0,'2027-01-26 06:40:23.686747',2,'1970-01-01 00:00:00.000000',NULL,'2026-12-27 06:40:23.371979','exit code 1','2026-12-27T06:40:23Z attempt 1: exit code 1\n','{}',0x6661696C6564);
INSERT INTO `jobs` VALUES (4,'mails','ada',NULL,0,'2026-12-27 06:40:23.815554',2,'2027-01-26 06:40:24.000000',NULL,'2026-12-27 06:40:23.815853',NULL,NULL,'{}',0x6C6561736564);
INSERT INTO `jobs` VALUES (5,'mails','ada',NULL,0,'2026-12-27 06:40:23.972206',2,'2026-12-27 06:40:35.000000',NULL,'2026-12-27 06:40:23.972458',NULL,NULL,'{}',0x65787069726564);
INSERT INTO `jobs` VALUES (6,'mails','ada',NULL,0,'2027-01-26 06:40:24.118887',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-27 06:40:24.119173',NULL,NULL,'{}',0x64656C61796564);
INSERT INTO `jobs` VALUES (7,'mails','Zoë',NULL,-1,'2026-12-27 06:40:24.179640',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-27 06:40:24.180041',NULL,NULL,'{\"note\":\"it\'s \\\"é\\\"\"}',0x72656164792000FF275C0AC3A9);
INSERT INTO `jobs` VALUES (8,'mails','ada','weekly',0,'2027-01-26 06:40:24.406653',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-27 06:40:24.407082',NULL,NULL,'{}',0x756E69717565);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `outbox` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `name` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `due` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `attempt` int(11) NOT NULL DEFAULT 1,
  `locked_until` datetime(6) NOT NULL DEFAULT '1970-01-01 00:00:00.000000',
  `processed_at` datetime(6) DEFAULT NULL,
  `created_at` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `last_error` text DEFAULT NULL,
  `headers` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL DEFAULT '{}' CHECK (json_valid(`headers`)),
  `payload` longblob DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `outbox_claim` (`name`,`processed_at`,`due`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `outbox` VALUES (1,'orders','2026-12-27 06:40:54.957922',1,'1970-01-01 00:00:00.000000','2026-12-27 06:40:25.010715','2026-12-27 06:40:24.958155',NULL,'{\"shop\":\"north\",\"x-message-id\":\"40a27fe7-1e17-4078-bb6c-fe4bb9d9a98e\"}',0x70726F636573736564);
INSERT INTO `outbox` VALUES (2,'orders','2026-12-27 06:40:54.958308',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-27 06:40:24.958345',NULL,'{\"shop\":\"north\",\"x-message-id\":\"efd4c7d9-4989-422e-ae91-a86715a04c95\"}',0x77616974696E67);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `parcels` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `customer` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,
  `due` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `attempt` int(11) NOT NULL DEFAULT 1,
  `payload` longblob DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `parcels_claim` (`due`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `parcels` VALUES (2,'bob','2026-12-27 06:40:24.255583',1,0x7265616479);
INSERT INTO `parcels` VALUES (3,'eve','2027-01-26 06:40:24.330378',1,0x64656C61796564);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `seen_messages` (
  `message_id` varchar(255) NOT NULL,
  `seen_at` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `seen_messages` VALUES ('message-1','2026-12-27 06:40:24');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `small_jobs` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `due` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `attempt` int(11) NOT NULL DEFAULT 1,
  `locked_until` datetime(6) NOT NULL DEFAULT '1970-01-01 00:00:00.000000',
  `headers` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL DEFAULT '{}' CHECK (json_valid(`headers`)),
  `payload` longblob DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `small_jobs_claim` (`queue`,`due`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `small_jobs` VALUES (1,'exports','2026-12-27 06:40:24.487888',1,'1970-01-01 00:00:00.000000','{}',0x706175736564);
