-- Recorded 2026-12-29 by c38fb624.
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
INSERT INTO `dead_parcels` VALUES (1,'ada','2026-12-29 05:39:20.217173',4,0x64656164);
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
INSERT INTO `inbox_children` VALUES ('436a82fcf909ac5e9636042e79d47761',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO `inbox_children` VALUES ('436a82fcf909ac5e9636042e79d47761',1,'labels','inbox_jobs','23','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('6c8ad8c7dea2c96c244cb094476fe3a8',0,'couriers','inbox_jobs','31','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('b38c0b3fd23d551ac5fa6761296816cd',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO `inbox_children` VALUES ('b38c0b3fd23d551ac5fa6761296816cd',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO `inbox_children` VALUES ('b38c0b3fd23d551ac5fa6761296816cd',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('b38c0b3fd23d551ac5fa6761296816cd',3,'labels','inbox_jobs','20','unfinished',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_control` (
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `name` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `value` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  PRIMARY KEY (`kind`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_control` VALUES ('pause','small_jobs exports','2026-12-29T05:39:22Z by user@host (scoped)');
INSERT INTO `inbox_control` VALUES ('schedule','daily-report','2026-12-29T05:39:22.336221Z');
INSERT INTO `inbox_control` VALUES ('schedule','nightly','2026-12-29T05:39:33.286771Z');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','inbox_jobs | backups | nightly','2026-12-29T05:39:33.286771Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','small_jobs | reports | daily-report','2026-12-29T05:39:22.336221Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO `inbox_control` VALUES ('schedule_mark','daily-report','-');
INSERT INTO `inbox_control` VALUES ('schedule_mark','nightly','-');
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
INSERT INTO `inbox_fan_outs` VALUES ('436a82fcf909ac5e9636042e79d47761','5258920ef4f1dd7387d37837b4570a8b','after',1,1798522767687997,'{\"due_column\":\"run_at\",\"group\":\"books\",\"id\":21,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
INSERT INTO `inbox_fan_outs` VALUES ('6c8ad8c7dea2c96c244cb094476fe3a8','91748f750964291951a5a13703d7e91e','courier',1,1798522769821116,'{\"due_column\":\"run_at\",\"group\":\"sagas\",\"id\":30,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
INSERT INTO `inbox_fan_outs` VALUES ('b38c0b3fd23d551ac5fa6761296816cd','dddf8fdb45c5eddaa5c061ab3f3f989b','labels',2,1798522767219920,'{\"due_column\":\"run_at\",\"group\":\"orders\",\"id\":12,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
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
INSERT INTO `inbox_ingested` VALUES ('inbox_jobs payments','payments payment-1',1798522768);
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
  KEY `inbox_jobs_keys` (`unique_key`,`finished_at`),
  KEY `inbox_jobs_turns` (`queue`,`finished_at`,`partition_key`,`priority`,`run_at`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=48 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin COMMENT='libinbox standard table, version 1';
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_jobs` VALUES (1,'letters','done','done',0,1,'2026-12-29 05:39:24.222729','1970-01-01 00:00:00.000000','2026-12-29 05:39:24.222729','2026-12-29 05:39:24.827720',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (2,'letters','failed','dead',0,3,'2026-12-29 05:39:24.379712','1970-01-01 00:00:00.000000','2026-12-29 05:39:24.379712','2026-12-29 05:39:24.990913',NULL,'bob','{}',NULL,'2026-12-29T05:39:24Z attempt 1: no reason given\n2026-12-29T05:39:24Z attempt 2: no reason given\n2026-12-29T05:39:25Z attempt 3: no reason given\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (3,'letters','pending','failed',0,1,'2026-12-30 05:39:24.948939','1970-01-01 00:00:00.000000','2026-12-29 05:39:24.515469',NULL,NULL,'eve','{}','exit code 1','2026-12-29T05:39:24Z attempt 1: exit code 1\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (4,'letters','running','leased',0,1,'2026-12-29 05:39:25.376460','2027-01-28 05:39:26.000000','2026-12-29 05:39:25.376460',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-28 05:39:26.000000');
INSERT INTO `inbox_jobs` VALUES (5,'letters','running','expired',0,1,'2026-12-29 05:39:25.854394','2026-12-29 05:39:37.000000','2026-12-29 05:39:25.854394',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2026-12-29 05:39:37.000000');
INSERT INTO `inbox_jobs` VALUES (6,'letters','pending','unique',0,0,'2027-01-28 05:39:26.296926','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.296926',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,'weekly',NULL);
INSERT INTO `inbox_jobs` VALUES (7,'letters','discarded','cancelled',0,1,'2026-12-29 05:39:26.408494','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.408494','2026-12-29 05:39:26.538504',NULL,NULL,'{}','cancelled','2026-12-29T05:39:26Z attempt 1: cancelled\n',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (8,'letters','pending','behind',0,0,'2026-12-29 05:39:26.669712','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.669712',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (9,'letters','pending','ready \'\\\né',-1,0,'2026-12-29 05:39:26.764314','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.764314',NULL,NULL,'Zoë','{\"note\":\"it\'s \\\"é\\\"\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (10,'orders','pending','waiting',-1,0,'2027-01-28 05:39:27.172563','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.877194',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'bdc441dc5f2d823f2b25cb447160e196',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (11,'orders','pending','early',-1,0,'2026-12-30 05:39:27.212996','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.877194',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'f741cb2f3ebed9126c11d288f37fcb8f',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (12,'orders','pending','parent',-1,0,'2036-12-26 05:39:27.258821','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.877194',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'dddf8fdb45c5eddaa5c061ab3f3f989b',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (13,'orders','pending','overdue',-1,0,'2026-12-30 05:39:27.280652','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.877194',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'272cd9cce2caee560bc0516bc7606eb1',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (14,'orders','pending','failed',0,1,'2026-12-30 03:35:59.458545','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.877194',NULL,NULL,NULL,'{}','step \"ship\" threw: 9367058aede798bd2fdee5e05936f996-46f06218e29ed3df','2026-12-29T05:39:27Z attempt 1: step \"ship\" threw: 9367058aede798bd2fdee5e05936f996-46f06218e29ed3df\n',NULL,NULL,'9367058aede798bd2fdee5e05936f996',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (15,'orders','pending','asleep',-1,0,'2027-01-28 05:39:27.293106','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.877194',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'f4b3f6fe24856612f1ff854eaebe55b0',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (16,'orders','done','finished',0,1,'2026-12-29 05:39:26.877194','1970-01-01 00:00:00.000000','2026-12-29 05:39:26.877194','2026-12-29 05:39:27.298130',NULL,NULL,'{}',NULL,NULL,'Zoë\'s finished',NULL,'dba415881fab636fc4530274b5b27228',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (17,'labels','done','done',0,1,'2026-12-29 05:39:27.219920','1970-01-01 00:00:00.000000','2026-12-29 05:39:27.219920','2026-12-29 05:39:27.937327',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'b38c0b3fd23d551ac5fa6761296816cd:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (18,'labels','discarded','dropped',0,1,'2026-12-29 05:39:27.219920','1970-01-01 00:00:00.000000','2026-12-29 05:39:27.219920','2026-12-29 05:39:27.996412',NULL,NULL,'{}',NULL,'2026-12-29T05:39:27Z attempt 1: no reason given\n',NULL,NULL,NULL,'b38c0b3fd23d551ac5fa6761296816cd:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (19,'labels','pending','snooze 1d',0,0,'2026-12-30 05:39:28.037280','1970-01-01 00:00:00.000000','2026-12-29 05:39:27.219920',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'b38c0b3fd23d551ac5fa6761296816cd:2',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (20,'labels','pending','snooze 30d',0,0,'2027-01-28 05:39:28.093463','1970-01-01 00:00:00.000000','2026-12-29 05:39:27.219920',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'b38c0b3fd23d551ac5fa6761296816cd:3',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (21,'books','pending','Hamlet',0,0,'2036-12-26 05:39:27.687997','1970-01-01 00:00:00.000000','2026-12-29 05:39:27.687997',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'5258920ef4f1dd7387d37837b4570a8b',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (22,'labels','done','done',0,1,'2026-12-29 05:39:27.687997','1970-01-01 00:00:00.000000','2026-12-29 05:39:27.687997','2026-12-29 05:39:28.119879',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'436a82fcf909ac5e9636042e79d47761:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (23,'labels','pending','snooze 1d',0,0,'2026-12-30 05:39:28.149017','1970-01-01 00:00:00.000000','2026-12-29 05:39:27.687997',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'436a82fcf909ac5e9636042e79d47761:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (24,'payments','pending','payment-1',0,0,'2026-12-29 05:39:28.640471','1970-01-01 00:00:00.000000','2026-12-29 05:39:28.640471',NULL,NULL,NULL,'{\"x-message-id\":\"payment-1\",\"x-message-topic\":\"payments\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (25,'sagas','pending','declined',-1,0,'2026-12-30 05:39:29.758589','1970-01-01 00:00:00.000000','2026-12-29 05:39:28.813161',NULL,'declined',NULL,'{}',NULL,NULL,NULL,NULL,'5edabdea5e5a644acb9e5fd4b9bfed5f',NULL,'declined',NULL);
INSERT INTO `inbox_jobs` VALUES (26,'sagas','pending','retrying',0,0,'2026-12-30 05:26:06.464485','1970-01-01 00:00:00.000000','2026-12-29 05:39:28.905545',NULL,'retrying',NULL,'{}',NULL,NULL,NULL,NULL,'33bc0a94403c39ac4fb826b6e9bde774',NULL,'retrying',NULL);
INSERT INTO `inbox_jobs` VALUES (27,'sagas','pending','racing',-1,0,'2036-12-26 05:39:29.803943','1970-01-01 00:00:00.000000','2026-12-29 05:39:28.994025',NULL,'racing',NULL,'{}',NULL,NULL,NULL,NULL,'f24780996a5faf5f55a038a823dad9d4',NULL,'racing',NULL);
INSERT INTO `inbox_jobs` VALUES (28,'sagas','pending','raced',-1,0,'2026-12-30 05:39:29.809944','1970-01-01 00:00:00.000000','2026-12-29 05:39:29.077707',NULL,'raced',NULL,'{}',NULL,NULL,NULL,NULL,'ce77591a47eb1c08619c3f19432cb26b',NULL,'raced',NULL);
INSERT INTO `inbox_jobs` VALUES (29,'sagas','pending','cancelled',-1,0,'2026-12-29 05:39:31.894546','1970-01-01 00:00:00.000000','2026-12-29 05:39:29.180081',NULL,'cancelled',NULL,'{}',NULL,NULL,NULL,NULL,'6ad6caed5d86cc597fadbc0486d056be',NULL,'cancelled',NULL);
INSERT INTO `inbox_jobs` VALUES (30,'sagas','pending','impatient',-1,0,'2026-12-30 05:39:29.875639','1970-01-01 00:00:00.000000','2026-12-29 05:39:29.283541',NULL,'impatient',NULL,'{}',NULL,NULL,NULL,NULL,'91748f750964291951a5a13703d7e91e',NULL,'impatient',NULL);
INSERT INTO `inbox_jobs` VALUES (31,'couriers','pending','impatient',0,0,'2026-12-29 05:39:29.821116','1970-01-01 00:00:00.000000','2026-12-29 05:39:29.821116',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'6c8ad8c7dea2c96c244cb094476fe3a8:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (32,'carts','pending','ada, lamp',-1,0,'2026-12-30 05:39:31.098569','1970-01-01 00:00:00.000000','2026-12-29 05:39:30.498263',NULL,'ada',NULL,'{}',NULL,NULL,NULL,NULL,'8cff5a6c31cc79e85072df2068f53859',NULL,'ada',NULL);
INSERT INTO `inbox_jobs` VALUES (33,'carts','pending','bob, lamp',-1,0,'2036-12-26 05:39:31.108136','1970-01-01 00:00:00.000000','2026-12-29 05:39:30.589133',NULL,'bob',NULL,'{}',NULL,NULL,NULL,NULL,'e4c617005088b0f7d8508b51176c6bbd',NULL,'bob',NULL);
INSERT INTO `inbox_jobs` VALUES (34,'carts','failed','sam',-1,1,'2026-12-29 05:39:30.782425','1970-01-01 00:00:00.000000','2026-12-29 05:39:30.782425','2026-12-29 05:39:31.125612','sam',NULL,'{}','the value of message \"next\" does not decode: [json.exception.type_error.302] type must be string, but is number','2026-12-29T05:39:31Z attempt 1: the value of message \"next\" does not decode: [json.exception.type_error.302] type must be string, but is number\n',NULL,NULL,'b4464862f46dfa035edca6674905058d',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (35,'carts','pending','eve',0,0,'2026-12-29 05:39:31.672141','1970-01-01 00:00:00.000000','2026-12-29 05:39:31.672141',NULL,'eve',NULL,'{}',NULL,NULL,NULL,NULL,'f1ddf22d54fa214c1e8b223540719b67',NULL,'eve',NULL);
INSERT INTO `inbox_jobs` VALUES (36,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"bob\", \"value\": \"desk\"}',0,0,'2026-12-29 05:39:31.919085','1970-01-01 00:00:00.000000','2026-12-29 05:39:31.919085',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (37,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"bob\", \"value\": \"lamp\", \"message_key\": \"first\"}',0,0,'2026-12-29 05:39:31.941822','1970-01-01 00:00:00.000000','2026-12-29 05:39:31.941822',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (38,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"joe\", \"value\": \"rug\", \"start\": \"joe\"}',0,0,'2026-12-29 05:39:31.961010','1970-01-01 00:00:00.000000','2026-12-29 05:39:31.961010',NULL,NULL,'joe','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (39,'inbox.signals','pending','{\"queue\": \"sagas\", \"key\": \"racing\", \"signal\": \"yes\", \"value\": \"eve\"}',0,0,'2026-12-29 05:39:31.979286','1970-01-01 00:00:00.000000','2026-12-29 05:39:31.979286',NULL,NULL,'racing','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (40,'previews','pending','second',0,0,'2026-12-30 05:39:32.388368','1970-01-01 00:00:00.000000','2026-12-29 05:39:32.071244',NULL,'due',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'due',NULL);
INSERT INTO `inbox_jobs` VALUES (41,'previews','pending','second',0,0,'2027-01-28 05:39:32.478375','1970-01-01 00:00:00.000000','2026-12-29 05:39:32.193388',NULL,'debounced',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'debounced',NULL);
INSERT INTO `inbox_jobs` VALUES (42,'previews','pending','second',0,0,'2026-12-30 05:39:32.298931','1970-01-01 00:00:00.000000','2026-12-29 05:39:32.298931',NULL,'throttled',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'throttled',NULL);
INSERT INTO `inbox_jobs` VALUES (43,'codes','pending','stale',0,0,'2026-12-29 05:39:32.653240','1970-01-01 00:00:00.000000','2026-12-29 05:39:32.653240',NULL,NULL,NULL,'{\"inbox-expires\":\"2026-12-30T05:39:32.653240Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (44,'codes','pending','fresh',0,0,'2026-12-29 05:39:32.743865','1970-01-01 00:00:00.000000','2026-12-29 05:39:32.743865',NULL,NULL,NULL,'{\"inbox-expires\":\"2027-01-28T05:39:32.743865Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (45,'tenants','pending','ada',0,0,'2026-12-29 05:39:32.846433','1970-01-01 00:00:00.000000','2026-12-29 05:39:32.846433',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (46,'tenants','pending','ada',0,0,'2026-12-29 05:39:32.967156','1970-01-01 00:00:00.000000','2026-12-29 05:39:32.967156',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (47,'tenants','pending','bob',0,0,'2026-12-29 05:39:33.080353','1970-01-01 00:00:00.000000','2026-12-29 05:39:33.080353',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_messages` (
  `run_id` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `topic` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `ordinal` bigint(20) NOT NULL,
  `message_key` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin DEFAULT NULL,
  `body` mediumtext DEFAULT NULL,
  `start_payload` mediumtext DEFAULT NULL,
  PRIMARY KEY (`run_id`,`topic`,`ordinal`),
  UNIQUE KEY `run_id` (`run_id`,`message_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_messages` VALUES ('8cff5a6c31cc79e85072df2068f53859','',1,'first',NULL,NULL);
INSERT INTO `inbox_messages` VALUES ('8cff5a6c31cc79e85072df2068f53859','items',3,'unread','\"Zo\\u00eb\'s desk\"',NULL);
INSERT INTO `inbox_messages` VALUES ('8cff5a6c31cc79e85072df2068f53859','items',4,NULL,'\"chair\"',NULL);
INSERT INTO `inbox_messages` VALUES ('b4464862f46dfa035edca6674905058d','items',2,NULL,'\"vase\"','unused');
INSERT INTO `inbox_messages` VALUES ('e4c617005088b0f7d8508b51176c6bbd','',1,'first',NULL,NULL);
INSERT INTO `inbox_messages` VALUES ('f1ddf22d54fa214c1e8b223540719b67','items',1,NULL,'\"end\"','eve');
INSERT INTO `inbox_messages` VALUES ('f1ddf22d54fa214c1e8b223540719b67','items',2,NULL,'\"shelf\"','successor');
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
INSERT INTO `inbox_outbox` VALUES (1,'shipments','Zoë','stored id','{\"shop\":\"north\",\"x-message-id\":\"6bd27adf-4940-4103-967e-8213f59b7248\"}',0,'2026-12-29 05:39:28.358793','1970-01-01 00:00:00.000000','2026-12-29 05:39:28.358793',NULL);
INSERT INTO `inbox_outbox` VALUES (2,'shipments',NULL,'derived id','{}',0,'2026-12-29 05:39:28.414002','1970-01-01 00:00:00.000000','1999-12-31 23:59:58.125000',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_processes` (
  `id` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `seen_at` bigint(20) NOT NULL,
  `status` mediumtext NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_processes` VALUES ('afc6c858498c5b9e1ed8ef13649bcd05',1798522773305443,'{\"host\":\"host\",\"pid\":24231,\"queues\":[{\"group\":\"backups\",\"nodes\":[],\"table\":\"inbox_jobs\"}],\"schedules\":[\"nightly\"],\"started_at\":1798522773303719,\"version\":\"0.2.0\"}');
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
INSERT INTO `inbox_steps` VALUES ('272cd9cce2caee560bc0516bc7606eb1','signal','approved','waiting',2,NULL,1798522767276451,1798609167276451,NULL);
INSERT INTO `inbox_steps` VALUES ('272cd9cce2caee560bc0516bc7606eb1','step','charge','done',1,'\"Zoë\'s overdue\"',1798522767255974,NULL,1798522767256021);
INSERT INTO `inbox_steps` VALUES ('33bc0a94403c39ac4fb826b6e9bde774','cancel','cancel','done',0,NULL,1798522769700786,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('33bc0a94403c39ac4fb826b6e9bde774','step','pay','retrying',2,'{\"code\":42,\"error\":\"Zoë\'s card\",\"tries\":1}',1798522769758326,1798608366464305,NULL);
INSERT INTO `inbox_steps` VALUES ('33bc0a94403c39ac4fb826b6e9bde774','step','reserve','done',1,'null',1798522769733517,NULL,1798522769733532);
INSERT INTO `inbox_steps` VALUES ('5edabdea5e5a644acb9e5fd4b9bfed5f','cancel','cancel','done',0,NULL,1798522769692457,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('5edabdea5e5a644acb9e5fd4b9bfed5f','sleep','cool off','waiting',3,NULL,1798522769758241,1798609169758241,NULL);
INSERT INTO `inbox_steps` VALUES ('5edabdea5e5a644acb9e5fd4b9bfed5f','step','pay','failed',2,'{\"code\":42,\"error\":\"Zoë\'s card\",\"tries\":1}',1798522769733375,NULL,1798522769733417);
INSERT INTO `inbox_steps` VALUES ('5edabdea5e5a644acb9e5fd4b9bfed5f','step','reserve','done',1,'null',1798522769703263,NULL,1798522769703334);
INSERT INTO `inbox_steps` VALUES ('6ad6caed5d86cc597fadbc0486d056be','any','decision','waiting',2,NULL,1798522769802292,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('6ad6caed5d86cc597fadbc0486d056be','cancel','cancel','cancelled',0,NULL,1798522769732690,NULL,1798522771894546);
INSERT INTO `inbox_steps` VALUES ('6ad6caed5d86cc597fadbc0486d056be','signal','no','waiting',0,NULL,1798522769802292,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('6ad6caed5d86cc597fadbc0486d056be','signal','yes','waiting',0,NULL,1798522769802292,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('6ad6caed5d86cc597fadbc0486d056be','step','reserve','done',1,'null',1798522769756616,NULL,1798522769756628);
INSERT INTO `inbox_steps` VALUES ('8cff5a6c31cc79e85072df2068f53859','mailbox','mailbox','done',4,NULL,1798522770498263,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('8cff5a6c31cc79e85072df2068f53859','message','next','done',1,'\"rare\"',1798522771098227,NULL,1798522771098245);
INSERT INTO `inbox_steps` VALUES ('8cff5a6c31cc79e85072df2068f53859','restart','restart','done',0,'1',1798522771098181,NULL,1798522771098181);
INSERT INTO `inbox_steps` VALUES ('8cff5a6c31cc79e85072df2068f53859','step','order','retrying',2,'{\"code\":23,\"error\":\"8cff5a6c31cc79e85072df2068f53859-6be60d7281a829f7-1\",\"tries\":1}',1798522771098252,1798609171098308,NULL);
INSERT INTO `inbox_steps` VALUES ('91748f750964291951a5a13703d7e91e','cancel','cancel','done',0,NULL,1798522769766289,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('91748f750964291951a5a13703d7e91e','children','courier','timed_out',2,'1: 0',1798522769809990,1798522769810990,1798522769874198);
INSERT INTO `inbox_steps` VALUES ('91748f750964291951a5a13703d7e91e','sleep','cool off','waiting',3,NULL,1798522769875434,1798609169875434,NULL);
INSERT INTO `inbox_steps` VALUES ('91748f750964291951a5a13703d7e91e','step','reserve','done',1,'null',1798522769802357,NULL,1798522769802384);
INSERT INTO `inbox_steps` VALUES ('9367058aede798bd2fdee5e05936f996','step','charge','done',1,'\"Zoë\'s failed\"',1798522767280421,NULL,1798522767280465);
INSERT INTO `inbox_steps` VALUES ('b4464862f46dfa035edca6674905058d','mailbox','mailbox','done',2,NULL,1798522770782425,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('b4464862f46dfa035edca6674905058d','message','next','rejected',1,'0',1798522771123428,NULL,1798522771124293);
INSERT INTO `inbox_steps` VALUES ('bdc441dc5f2d823f2b25cb447160e196','signal','approved','waiting',2,NULL,1798522767172227,1801114767172227,NULL);
INSERT INTO `inbox_steps` VALUES ('bdc441dc5f2d823f2b25cb447160e196','step','charge','done',1,'\"Zoë\'s waiting\"',1798522767156561,NULL,1798522767156643);
INSERT INTO `inbox_steps` VALUES ('ce77591a47eb1c08619c3f19432cb26b','any','decision','done',2,'\"no\"',1798522769802214,NULL,1798522769802242);
INSERT INTO `inbox_steps` VALUES ('ce77591a47eb1c08619c3f19432cb26b','cancel','cancel','done',0,NULL,1798522769722628,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ce77591a47eb1c08619c3f19432cb26b','signal','no','done',0,'\"ada\"',1798522769360585,NULL,1798522769360585);
INSERT INTO `inbox_steps` VALUES ('ce77591a47eb1c08619c3f19432cb26b','signal','yes','done',0,'\"bob\"',1798522770360378,NULL,1798522770360378);
INSERT INTO `inbox_steps` VALUES ('ce77591a47eb1c08619c3f19432cb26b','sleep','cool off','waiting',4,NULL,1798522769809596,1798609169809596,NULL);
INSERT INTO `inbox_steps` VALUES ('ce77591a47eb1c08619c3f19432cb26b','step','reserve','done',1,'null',1798522769756580,NULL,1798522769756593);
INSERT INTO `inbox_steps` VALUES ('dba415881fab636fc4530274b5b27228','step','charge','done',1,'\"Zoë\'s finished\"',1798522767291928,NULL,1798522767291970);
INSERT INTO `inbox_steps` VALUES ('dba415881fab636fc4530274b5b27228','step','ship','done',2,'\"dba415881fab636fc4530274b5b27228-46f06218e29ed3df\"',1798522767295383,NULL,1798522767295434);
INSERT INTO `inbox_steps` VALUES ('dddf8fdb45c5eddaa5c061ab3f3f989b','children','labels','waiting',2,'4',1798522767214561,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('dddf8fdb45c5eddaa5c061ab3f3f989b','step','charge','done',1,'\"Zoë\'s parent\"',1798522767209850,NULL,1798522767209886);
INSERT INTO `inbox_steps` VALUES ('e4c617005088b0f7d8508b51176c6bbd','mailbox','mailbox','done',1,'items',1798522770589133,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('e4c617005088b0f7d8508b51176c6bbd','message','next','waiting',1,NULL,1798522771107756,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('e4c617005088b0f7d8508b51176c6bbd','restart','restart','done',0,'1',1798522771107720,NULL,1798522771107720);
INSERT INTO `inbox_steps` VALUES ('f1ddf22d54fa214c1e8b223540719b67','mailbox','mailbox','done',2,NULL,1798522771672141,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('f24780996a5faf5f55a038a823dad9d4','any','decision','waiting',2,NULL,1798522769802051,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('f24780996a5faf5f55a038a823dad9d4','cancel','cancel','done',0,NULL,1798522769703930,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('f24780996a5faf5f55a038a823dad9d4','signal','no','waiting',0,NULL,1798522769802051,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('f24780996a5faf5f55a038a823dad9d4','signal','yes','waiting',0,NULL,1798522769802051,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('f24780996a5faf5f55a038a823dad9d4','step','reserve','done',1,'null',1798522769756472,NULL,1798522769756514);
INSERT INTO `inbox_steps` VALUES ('f4b3f6fe24856612f1ff854eaebe55b0','sleep','rest','waiting',2,NULL,1798522767287973,1801114767287973,NULL);
INSERT INTO `inbox_steps` VALUES ('f4b3f6fe24856612f1ff854eaebe55b0','step','charge','done',1,'\"Zoë\'s asleep\"',1798522767280569,NULL,1798522767280586);
INSERT INTO `inbox_steps` VALUES ('f741cb2f3ebed9126c11d288f37fcb8f','signal','approved','done',0,'\"ada\"',1798522767480214,NULL,1798522767480214);
INSERT INTO `inbox_steps` VALUES ('f741cb2f3ebed9126c11d288f37fcb8f','sleep','rest','waiting',2,NULL,1798522767209737,1798609167209737,NULL);
INSERT INTO `inbox_steps` VALUES ('f741cb2f3ebed9126c11d288f37fcb8f','step','charge','done',1,'\"Zoë\'s early\"',1798522767196947,NULL,1798522767197009);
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
INSERT INTO `jobs` VALUES (1,'mails','ada',NULL,0,'2026-12-29 05:39:19.812603',2,'1970-01-01 00:00:00.000000','2026-12-29 05:39:20.539634','2026-12-29 05:39:19.813320',NULL,NULL,'{}',0x646F6E65);
INSERT INTO `jobs` VALUES (2,'mails.dead','ada',NULL,0,'2026-12-29 05:39:19.906664',4,'1970-01-01 00:00:00.000000',NULL,'2026-12-29 05:39:19.907391',NULL,'2026-12-29T05:39:20Z attempt 1: no reason given\n2026-12-29T05:39:20Z attempt 2: no reason given\n2026-12-29T05:39:20Z attempt 3: no reason given\n','{}',0x64656164);
INSERT INTO `jobs` VALUES (3,'mails','ada',NULL,0,'2027-01-28 05:39:20.787025',2,'1970-01-01 00:00:00.000000',NULL,'2026-12-29 05:39:20.058781','exit code 1','2026-12-29T05:39:20Z attempt 1: exit code 1\n','{}',0x6661696C6564);
INSERT INTO `jobs` VALUES (4,'mails','ada',NULL,0,'2026-12-29 05:39:20.963876',2,'2027-01-28 05:39:22.000000',NULL,'2026-12-29 05:39:20.964827',NULL,NULL,'{}',0x6C6561736564);
INSERT INTO `jobs` VALUES (5,'mails','ada',NULL,0,'2026-12-29 05:39:21.242335',2,'2026-12-29 05:39:32.000000',NULL,'2026-12-29 05:39:21.243057',NULL,NULL,'{}',0x65787069726564);
INSERT INTO `jobs` VALUES (6,'mails','ada',NULL,0,'2027-01-28 05:39:21.511371',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-29 05:39:21.512165',NULL,NULL,'{}',0x64656C61796564);
INSERT INTO `jobs` VALUES (7,'mails','Zoë',NULL,-1,'2026-12-29 05:39:21.600710',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-29 05:39:21.605196',NULL,NULL,'{\"note\":\"it\'s \\\"é\\\"\"}',0x72656164792000FF275C0AC3A9);
INSERT INTO `jobs` VALUES (8,'mails','ada','weekly',0,'2027-01-28 05:39:21.904958',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-29 05:39:21.906673',NULL,NULL,'{}',0x756E69717565);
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
INSERT INTO `outbox` VALUES (1,'orders','2026-12-29 05:39:52.799192',1,'1970-01-01 00:00:00.000000','2026-12-29 05:39:22.976670','2026-12-29 05:39:22.804952',NULL,'{\"shop\":\"north\",\"x-message-id\":\"a2e7f15d-0de6-460a-8a35-d985e269b6f2\"}',0x70726F636573736564);
INSERT INTO `outbox` VALUES (2,'orders','2026-12-29 05:39:52.805574',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-29 05:39:22.805883',NULL,'{\"shop\":\"north\",\"x-message-id\":\"e810776f-d7ab-4a1f-87c9-d2845e2b5f6a\"}',0x77616974696E67);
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
INSERT INTO `parcels` VALUES (2,'bob','2026-12-29 05:39:21.729991',1,0x7265616479);
INSERT INTO `parcels` VALUES (3,'eve','2027-01-28 05:39:21.820476',1,0x64656C61796564);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `seen_messages` (
  `message_id` varchar(255) NOT NULL,
  `seen_at` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `seen_messages` VALUES ('message-1','2026-12-29 05:39:22');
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
INSERT INTO `small_jobs` VALUES (1,'exports','2026-12-29 05:39:22.004520',1,'1970-01-01 00:00:00.000000','{}',0x706175736564);
