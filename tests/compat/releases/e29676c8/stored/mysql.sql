-- Recorded 2027-01-10 by e29676c8.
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
INSERT INTO `dead_parcels` VALUES (1,'ada','2027-01-10 07:42:21.328085',4,0x64656164);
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
INSERT INTO `inbox_children` VALUES ('3b113482209b0cf73c49cbc2db98ef83',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO `inbox_children` VALUES ('3b113482209b0cf73c49cbc2db98ef83',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO `inbox_children` VALUES ('3b113482209b0cf73c49cbc2db98ef83',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('3b113482209b0cf73c49cbc2db98ef83',3,'labels','inbox_jobs','20','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('7f7d01106bd162994c588d1f0235e25e',0,'couriers','inbox_jobs','31','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('dd4ac6fa4a30040cfa85cc66723a0ce3',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO `inbox_children` VALUES ('dd4ac6fa4a30040cfa85cc66723a0ce3',1,'labels','inbox_jobs','23','unfinished',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_control` (
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `name` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `value` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  PRIMARY KEY (`kind`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_control` VALUES ('pause','small_jobs exports','2027-01-10T07:42:26Z by user@host (scoped)');
INSERT INTO `inbox_control` VALUES ('schedule','daily-report','2027-01-10T07:42:27.152856Z');
INSERT INTO `inbox_control` VALUES ('schedule','digest-all','2027-01-10T06:30:00.000000Z');
INSERT INTO `inbox_control` VALUES ('schedule','digest-once','2027-01-10T00:00:00.000000Z');
INSERT INTO `inbox_control` VALUES ('schedule','nightly','2027-01-10T07:44:35.368790Z');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','inbox_jobs | backups | nightly','2027-01-10T07:44:35.368790Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','inbox_jobs | digests | digest-all','2027-01-10T06:30:00.000000Z 1 4097* 4294967294* 8190* 127* Asia/Kolkata');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','inbox_jobs | digests | digest-once','2027-01-10T00:00:00.000000Z 1 1 4294967294* 8190* 127* Etc/Universal');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','small_jobs | reports | daily-report','2027-01-10T07:42:27.152856Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO `inbox_control` VALUES ('schedule_mark','daily-report','-');
INSERT INTO `inbox_control` VALUES ('schedule_mark','digest-all','2027-01-10T06:30:00.000000Z');
INSERT INTO `inbox_control` VALUES ('schedule_mark','digest-once','2027-01-10T00:00:00.000000Z');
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
INSERT INTO `inbox_fan_outs` VALUES ('3b113482209b0cf73c49cbc2db98ef83','fc60215580a429ecc199f116e923c5d2','labels',2,1799566961719625,'{\"due_column\":\"run_at\",\"group\":\"orders\",\"id\":12,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
INSERT INTO `inbox_fan_outs` VALUES ('7f7d01106bd162994c588d1f0235e25e','94378ff73c5ea15cb751b449e72bbedc','courier',1,1799566969335496,'{\"due_column\":\"run_at\",\"group\":\"sagas\",\"id\":30,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
INSERT INTO `inbox_fan_outs` VALUES ('dd4ac6fa4a30040cfa85cc66723a0ce3','d443f9c0f1b9231c6c0637f032b5e5d9','after',1,1799566963384902,'{\"due_column\":\"run_at\",\"group\":\"books\",\"id\":21,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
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
INSERT INTO `inbox_ingested` VALUES ('inbox_jobs payments','payments payment-1',1799566965);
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
  UNIQUE KEY `inbox_jobs_unique` (`active_key` DESC),
  KEY `inbox_jobs_key` (`queue`,`finished_at`,`partition_key`,`id`),
  KEY `inbox_jobs_leased` (`queue`,`key_locked_until`),
  KEY `inbox_jobs_claim` (`queue`,`finished_at`,`priority`,`run_at`,`id`),
  KEY `inbox_jobs_keys` (`unique_key`,`finished_at`),
  KEY `inbox_jobs_turns` (`queue`,`finished_at`,`partition_key`,`priority`,`run_at`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=115 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin COMMENT='libinbox standard table, version 1';
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_jobs` VALUES (1,'letters','done','done',0,1,'2027-01-10 07:42:32.660958','1970-01-01 00:00:00.000000','2027-01-10 07:42:32.660958','2027-01-10 07:42:34.275340',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (2,'letters','failed','dead',0,3,'2027-01-10 07:42:33.105579','1970-01-01 00:00:00.000000','2027-01-10 07:42:33.105579','2027-01-10 07:42:34.512421',NULL,'bob','{}',NULL,'2027-01-10T07:42:34Z attempt 1: no reason given\n2027-01-10T07:42:34Z attempt 2: no reason given\n2027-01-10T07:42:34Z attempt 3: no reason given\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (3,'letters','pending','failed',0,1,'2027-01-11 07:42:34.608552','1970-01-01 00:00:00.000000','2027-01-10 07:42:33.533995',NULL,NULL,'eve','{}','exit code 1','2027-01-10T07:42:34Z attempt 1: exit code 1\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (4,'letters','running','leased',0,1,'2027-01-10 07:42:35.242563','2027-02-09 07:42:36.057382','2027-01-10 07:42:35.242563',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-02-09 07:42:36.057382');
INSERT INTO `inbox_jobs` VALUES (5,'letters','running','expired',0,1,'2027-01-10 07:42:36.500409','2027-01-10 07:42:48.021734','2027-01-10 07:42:36.500409',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-10 07:42:48.021734');
INSERT INTO `inbox_jobs` VALUES (6,'letters','pending','unique',0,0,'2027-02-09 07:42:37.824898','1970-01-01 00:00:00.000000','2027-01-10 07:42:37.824898',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,'weekly',NULL);
INSERT INTO `inbox_jobs` VALUES (7,'letters','discarded','cancelled',0,1,'2027-01-10 07:42:38.239412','1970-01-01 00:00:00.000000','2027-01-10 07:42:38.239412','2027-01-10 07:42:38.705367',NULL,NULL,'{}','cancelled','2027-01-10T07:42:38Z attempt 1: cancelled\n',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (8,'letters','pending','behind',0,0,'2027-01-10 07:42:39.139977','1970-01-01 00:00:00.000000','2027-01-10 07:42:39.139977',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (9,'letters','pending','ready \'\\\né',-1,0,'2027-01-10 07:42:40.018089','1970-01-01 00:00:00.000000','2027-01-10 07:42:40.018089',NULL,NULL,'Zoë','{\"note\":\"it\'s \\\"é\\\"\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (10,'orders','pending','waiting',-1,0,'2027-02-09 07:42:41.605821','1970-01-01 00:00:00.000000','2027-01-10 07:42:40.575850',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'0f423294bca8f855321d7f24845b49db',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (11,'orders','pending','early',-1,0,'2027-01-11 07:42:41.823296','1970-01-01 00:00:00.000000','2027-01-10 07:42:40.575850',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'35fc0db5366e081061a9b3862941425b',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (12,'orders','pending','parent',-1,0,'2037-01-07 07:42:41.872567','1970-01-01 00:00:00.000000','2027-01-10 07:42:40.575850',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'fc60215580a429ecc199f116e923c5d2',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (13,'orders','pending','overdue',-1,0,'2027-01-11 07:42:41.939301','1970-01-01 00:00:00.000000','2027-01-10 07:42:40.575850',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'0cc238f895596514475e55d6346fe906',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (14,'orders','pending','failed',0,1,'2027-01-11 05:39:14.136839','1970-01-01 00:00:00.000000','2027-01-10 07:42:40.575850',NULL,NULL,NULL,'{}','step \"ship\" threw: b210df0a9c7d7b5b277895aa240926b5-46f06218e29ed3df','2027-01-10T07:42:41Z attempt 1: step \"ship\" threw: b210df0a9c7d7b5b277895aa240926b5-46f06218e29ed3df\n',NULL,NULL,'b210df0a9c7d7b5b277895aa240926b5',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (15,'orders','pending','asleep',-1,0,'2027-02-09 07:42:42.047847','1970-01-01 00:00:00.000000','2027-01-10 07:42:40.575850',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'cfeb49f98f156ce82d1eab8d3468fb95',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (16,'orders','done','finished',0,1,'2027-01-10 07:42:40.575850','1970-01-01 00:00:00.000000','2027-01-10 07:42:40.575850','2027-01-10 07:42:42.134304',NULL,NULL,'{}',NULL,NULL,'Zoë\'s finished',NULL,'a77093f90127cc3db52d60ddf5ec9990',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (17,'labels','done','done',0,1,'2027-01-10 07:42:41.719625','1970-01-01 00:00:00.000000','2027-01-10 07:42:41.719625','2027-01-10 07:42:44.011342',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'3b113482209b0cf73c49cbc2db98ef83:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (18,'labels','discarded','dropped',0,1,'2027-01-10 07:42:41.719625','1970-01-01 00:00:00.000000','2027-01-10 07:42:41.719625','2027-01-10 07:42:44.103324',NULL,NULL,'{}',NULL,'2027-01-10T07:42:44Z attempt 1: no reason given\n',NULL,NULL,NULL,'3b113482209b0cf73c49cbc2db98ef83:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (19,'labels','pending','snooze 1d',0,0,'2027-01-11 07:42:44.187839','1970-01-01 00:00:00.000000','2027-01-10 07:42:41.719625',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'3b113482209b0cf73c49cbc2db98ef83:2',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (20,'labels','pending','snooze 30d',0,0,'2027-02-09 07:42:44.279702','1970-01-01 00:00:00.000000','2027-01-10 07:42:41.719625',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'3b113482209b0cf73c49cbc2db98ef83:3',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (21,'books','pending','Hamlet',0,0,'2037-01-07 07:42:43.384902','1970-01-01 00:00:00.000000','2027-01-10 07:42:43.384902',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'d443f9c0f1b9231c6c0637f032b5e5d9',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (22,'labels','done','done',0,1,'2027-01-10 07:42:43.384902','1970-01-01 00:00:00.000000','2027-01-10 07:42:43.384902','2027-01-10 07:42:44.367821',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'dd4ac6fa4a30040cfa85cc66723a0ce3:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (23,'labels','pending','snooze 1d',0,0,'2027-01-11 07:42:44.456432','1970-01-01 00:00:00.000000','2027-01-10 07:42:43.384902',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'dd4ac6fa4a30040cfa85cc66723a0ce3:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (24,'payments','pending','payment-1',0,0,'2027-01-10 07:42:45.484334','1970-01-01 00:00:00.000000','2027-01-10 07:42:45.484334',NULL,NULL,NULL,'{\"x-message-id\":\"payment-1\",\"x-message-topic\":\"payments\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (25,'sagas','pending','declined',-1,0,'2027-01-11 07:42:48.572386','1970-01-01 00:00:00.000000','2027-01-10 07:42:45.891808',NULL,'declined',NULL,'{}',NULL,NULL,NULL,NULL,'dab8ec437588d16c36e3f6f942692df3',NULL,'declined',NULL);
INSERT INTO `inbox_jobs` VALUES (26,'sagas','pending','retrying',0,0,'2027-01-11 07:29:25.425584','1970-01-01 00:00:00.000000','2027-01-10 07:42:46.231834',NULL,'retrying',NULL,'{}',NULL,NULL,NULL,NULL,'501aedc1c20b15ab2820e67d991977de',NULL,'retrying',NULL);
INSERT INTO `inbox_jobs` VALUES (27,'sagas','pending','racing',-1,0,'2037-01-07 07:42:48.927297','1970-01-01 00:00:00.000000','2027-01-10 07:42:46.575888',NULL,'racing',NULL,'{}',NULL,NULL,NULL,NULL,'ff956449f2c21d9fd5b12176685e5406',NULL,'racing',NULL);
INSERT INTO `inbox_jobs` VALUES (28,'sagas','pending','raced',-1,0,'2027-01-11 07:42:49.335078','1970-01-01 00:00:00.000000','2027-01-10 07:42:47.012153',NULL,'raced',NULL,'{}',NULL,NULL,NULL,NULL,'e321edbe87a5b93d50a91179b244ff87',NULL,'raced',NULL);
INSERT INTO `inbox_jobs` VALUES (29,'sagas','pending','cancelled',-1,0,'2027-01-10 07:44:27.900138','1970-01-01 00:00:00.000000','2027-01-10 07:42:47.283667',NULL,'cancelled',NULL,'{}',NULL,NULL,NULL,NULL,'c286ccf6134c50ece1f70b055d082d91',NULL,'cancelled',NULL);
INSERT INTO `inbox_jobs` VALUES (30,'sagas','pending','impatient',-1,0,'2027-01-11 07:42:49.692461','1970-01-01 00:00:00.000000','2027-01-10 07:42:47.494768',NULL,'impatient',NULL,'{}',NULL,NULL,NULL,NULL,'94378ff73c5ea15cb751b449e72bbedc',NULL,'impatient',NULL);
INSERT INTO `inbox_jobs` VALUES (31,'couriers','pending','impatient',0,0,'2027-01-10 07:42:49.335496','1970-01-01 00:00:00.000000','2027-01-10 07:42:49.335496',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'7f7d01106bd162994c588d1f0235e25e:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (32,'carts','pending','ada, lamp',-1,0,'2027-01-11 07:42:54.711190','1970-01-01 00:00:00.000000','2027-01-10 07:42:51.867292',NULL,'ada',NULL,'{}',NULL,NULL,NULL,NULL,'7dd0e1992b12d724d271d72e8657c53a',NULL,'ada',NULL);
INSERT INTO `inbox_jobs` VALUES (33,'carts','pending','bob, lamp',-1,0,'2037-01-07 07:42:54.995637','1970-01-01 00:00:00.000000','2027-01-10 07:42:52.476524',NULL,'bob',NULL,'{}',NULL,NULL,NULL,NULL,'2d97508b9649078f0b44dfaaebfcb60e',NULL,'bob',NULL);
INSERT INTO `inbox_jobs` VALUES (34,'carts','failed','sam',-1,1,'2027-01-10 07:42:53.571411','1970-01-01 00:00:00.000000','2027-01-10 07:42:53.571411','2027-01-10 07:42:54.995637','sam',NULL,'{}','the value of message \"next\" does not decode: [json.exception.type_error.302] type must be string, but is number','2027-01-10T07:42:55Z attempt 1: the value of message \"next\" does not decode: [json.exception.type_error.302] type must be string, but is number\n',NULL,NULL,'e841b58e1df72f7518a8645bbb15c6a8',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (35,'carts','pending','eve',0,0,'2027-01-10 07:42:56.847816','1970-01-01 00:00:00.000000','2027-01-10 07:42:56.847816',NULL,'eve',NULL,'{}',NULL,NULL,NULL,NULL,'af5b6d0851e20cdda7a0c1950808bffe',NULL,'eve',NULL);
INSERT INTO `inbox_jobs` VALUES (36,'wallets','pending','{\"items\":\"+Zoë\'s coin\"}',-1,0,'2037-01-07 07:43:00.101215','1970-01-01 00:00:00.000000','2027-01-10 07:42:57.392734',NULL,'wallets/ada',NULL,'{}',NULL,NULL,NULL,NULL,'1db4b2dbcd4794baa9c51c9d7c8e2089',NULL,'wallets/ada',NULL);
INSERT INTO `inbox_jobs` VALUES (37,'wallets','pending','{\"items\":\"+coin\"}',-1,0,'2027-01-10 07:43:00.695473','1970-01-01 00:00:00.000000','2027-01-10 07:42:58.404973',NULL,'wallets/bob',NULL,'{}',NULL,NULL,NULL,NULL,'79e0fbec00423c7625386ce60dc7498d',NULL,'wallets/bob',NULL);
INSERT INTO `inbox_jobs` VALUES (38,'wallets','pending','{\"items\":\"\"}',-1,0,'2037-01-07 07:43:00.154042','1970-01-01 00:00:00.000000','2027-01-10 07:42:58.575499',NULL,'wallets/tim',NULL,'{}',NULL,NULL,NULL,NULL,'af03470d5770decdaa3f89046841591c',NULL,'wallets/tim',NULL);
INSERT INTO `inbox_jobs` VALUES (39,'vaults','pending','{}',0,0,'2027-01-10 07:42:59.260268','1970-01-01 00:00:00.000000','2027-01-10 07:42:59.260268',NULL,'vaults/sam',NULL,'{}',NULL,NULL,NULL,NULL,'aa238a532f9e26107b8a49fee718778e',NULL,'vaults/sam',NULL);
INSERT INTO `inbox_jobs` VALUES (40,'wallets','pending','{\"items\":\"\"}',-1,0,'2037-01-07 07:43:00.183735','1970-01-01 00:00:00.000000','2027-01-10 07:42:59.489051',NULL,'wallets/sam',NULL,'{}',NULL,NULL,NULL,NULL,'59294a7ef59d29dd38c13c3713049e3c',NULL,'wallets/sam',NULL);
INSERT INTO `inbox_jobs` VALUES (41,'inbox.signals','pending','{\"id\":\"38\",\"queue\":\"wallets\",\"topic\":\"call\",\"value\":{\"add\":{\"item\":\"timer 1\"},\"inbox.from\":\"timer of 38\"}}',0,0,'2027-01-11 07:43:00.145912','1970-01-01 00:00:00.000000','2027-01-10 07:43:00.154042',NULL,'inbox.to:a7f8f35ec8506f20;179965338014591200000001992f5576190',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,'inbox.to:a7f8f35ec8506f20;179965338014591200000001992f5576190',NULL);
INSERT INTO `inbox_jobs` VALUES (42,'inbox.signals','pending','{\"id\":\"38\",\"queue\":\"wallets\",\"topic\":\"call\",\"value\":{\"add\":{\"item\":\"timer 30\"},\"inbox.from\":\"timer of 38\"}}',0,0,'2027-02-09 07:43:00.145912','1970-01-01 00:00:00.000000','2027-01-10 07:43:00.154042',NULL,'inbox.to:a7f8f35ec8506f20;18021589801459120000001cdfea30b99d0',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,'inbox.to:a7f8f35ec8506f20;18021589801459120000001cdfea30b99d0',NULL);
INSERT INTO `inbox_jobs` VALUES (43,'wallets','pending','{}',0,0,'2027-01-10 07:43:01.687510','1970-01-01 00:00:00.000000','2027-01-10 07:43:01.687510',NULL,'wallets/eve',NULL,'{}',NULL,NULL,NULL,NULL,'fcf2e7abdb4c217679823d843de55a47',NULL,'wallets/eve',NULL);
INSERT INTO `inbox_jobs` VALUES (44,'metered','done','counted',0,1,'2027-01-10 07:43:02.412968','1970-01-01 00:00:00.000000','2027-01-10 07:43:02.412968','2027-01-10 07:43:02.841989',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (45,'metered','pending','limited',0,0,'2027-01-10 07:43:03.184771','1970-01-01 00:00:00.000000','2027-01-10 07:43:03.184771',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (46,'booths','pending','{\"log\":\"+first\"}',-1,1,'2027-01-11 06:10:18.809149','1970-01-01 00:00:00.000000','2027-01-10 07:43:03.436285',NULL,'booths/recovering',NULL,'{}','the handler threw: cannot take fragile','2027-01-10T07:43:13Z attempt 1: the handler threw: cannot take fragile\n',NULL,NULL,'ec87dde61df80d2a68bdc40eec2d49c9',NULL,'booths/recovering',NULL);
INSERT INTO `inbox_jobs` VALUES (47,'booths','pending','{\"log\":\"+first\"}',-1,1,'2027-01-11 06:42:33.055726','1970-01-01 00:00:00.000000','2027-01-10 07:43:04.671457',NULL,'booths/failing',NULL,'{}','the handler threw: cannot take broken','2027-01-10T07:43:13Z attempt 1: the handler threw: cannot take broken\n',NULL,NULL,'743ea3f79ace749e0b3a1ef8ec8903a9',NULL,'booths/failing',NULL);
INSERT INTO `inbox_jobs` VALUES (48,'tills','pending','{\"log\":\"+first\"}',-1,0,'2037-01-07 07:43:13.832244','1970-01-01 00:00:00.000000','2027-01-10 07:43:05.651534',NULL,'tills/mail',NULL,'{}',NULL,NULL,NULL,NULL,'57458a65ddb1c8b2772c7492f3eaf230',NULL,'tills/mail',NULL);
INSERT INTO `inbox_jobs` VALUES (49,'tills','pending','{\"log\":\"+first\"}',-1,0,'2037-01-07 07:43:14.323836','1970-01-01 00:00:00.000000','2027-01-10 07:43:06.376570',NULL,'tills/told',NULL,'{}',NULL,NULL,NULL,NULL,'e781a33f01bb117acebb8351380290b0',NULL,'tills/told',NULL);
INSERT INTO `inbox_jobs` VALUES (50,'tills','pending','{\"log\":\"+returned fragile\"}',-1,0,'2037-01-07 07:43:15.187299','1970-01-01 00:00:00.000000','2027-01-10 07:43:06.677208',NULL,'tills/sender',NULL,'{}',NULL,NULL,NULL,NULL,'3ba1549e2e13a7fc829971e04ce95e2a',NULL,'tills/sender',NULL);
INSERT INTO `inbox_jobs` VALUES (51,'tills','pending','{\"log\":\"\"}',-1,0,'2037-01-07 07:43:15.344083','1970-01-01 00:00:00.000000','2027-01-10 07:43:06.955537',NULL,'tills/internal',NULL,'{}',NULL,NULL,NULL,NULL,'04694c341f3fb8c5cc291318cea54be4',NULL,'tills/internal',NULL);
INSERT INTO `inbox_jobs` VALUES (52,'tills','pending','{\"log\":\"\"}',-1,0,'2037-01-07 07:43:14.615347','1970-01-01 00:00:00.000000','2027-01-10 07:43:07.371416',NULL,'tills/timer',NULL,'{}',NULL,NULL,NULL,NULL,'7daffbf7f9def872b4a9a7242cf3b5e0',NULL,'tills/timer',NULL);
INSERT INTO `inbox_jobs` VALUES (53,'tills','pending','{\"log\":\"\"}',-1,0,'2037-01-07 07:43:17.979302','1970-01-01 00:00:00.000000','2027-01-10 07:43:07.835613',NULL,'tills/outdated',NULL,'{}',NULL,NULL,NULL,NULL,'9f0ba4a020e49c398aba007e938cea70',NULL,'tills/outdated',NULL);
INSERT INTO `inbox_jobs` VALUES (54,'tills','pending','{\"log\":\"\"}',-1,0,'2037-01-07 07:43:15.940149','1970-01-01 00:00:00.000000','2027-01-10 07:43:08.264208',NULL,'tills/continuation',NULL,'{}',NULL,NULL,NULL,NULL,'62eb39d774c0eba813650ac60ddacc4b',NULL,'tills/continuation',NULL);
INSERT INTO `inbox_jobs` VALUES (55,'tills','pending','{\"log\":\"+linger\"}',-1,0,'2037-01-07 07:43:14.748018','1970-01-01 00:00:00.000000','2027-01-10 07:43:08.743554',NULL,'tills/promise',NULL,'{}',NULL,NULL,NULL,NULL,'5d95055b76aae65fcc6be29a978c364d',NULL,'tills/promise',NULL);
INSERT INTO `inbox_jobs` VALUES (56,'tills','discarded','{\"log\":\"+first\"}',-1,1,'2027-01-10 07:43:18.687585','1970-01-01 00:00:00.000000','2027-01-10 07:43:09.188509','2027-01-10 07:43:19.208556','tills/removed',NULL,'{}','cancelled','2027-01-10T07:43:19Z attempt 1: cancelled\n',NULL,NULL,'306c1d81fa606cd6168f20086752d848',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (57,'tills','pending','{\"log\":\"+first\"}',-1,0,'2027-01-11 07:43:14.383217','1970-01-01 00:00:00.000000','2027-01-10 07:43:09.899534',NULL,'tills/waiting',NULL,'{}',NULL,NULL,NULL,NULL,'d80348e6b6371360067effd9a1a041b3',NULL,'tills/waiting',NULL);
INSERT INTO `inbox_jobs` VALUES (58,'tills','done','{}',-1,1,'2027-01-10 07:43:11.564975','1970-01-01 00:00:00.000000','2027-01-10 07:43:11.564975','2027-01-10 07:43:14.384018','tills/ended',NULL,'{}',NULL,NULL,NULL,NULL,'9674f34511367a26ce411cad09a5fd3a',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (59,'baskets','pending','basket, lamp',-1,0,'2027-01-10 07:43:19.569135','1970-01-01 00:00:00.000000','2027-01-10 07:43:12.617296',NULL,'basket',NULL,'{}',NULL,NULL,NULL,NULL,'4b29bc4d80e6cf690c18218fe641cb02',NULL,'basket',NULL);
INSERT INTO `inbox_jobs` VALUES (60,'inbox.signals','done','{\"id\":\"51\",\"queue\":\"tills\",\"topic\":\"call\",\"value\":{\"inbox.from\":\"timer of 51\",\"note\":{\"text\":\"fragile\"}}}',0,1,'2027-01-10 07:43:14.024815','1970-01-01 00:00:00.000000','2027-01-10 07:43:14.044379','2027-01-10 07:43:15.139440','inbox.to:041e8d6fa0fe12f9;17995669940248150000000cb883d118cff',NULL,'{}',NULL,NULL,'delivered',NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (61,'inbox.signals','done','{\"key\":\"tills/echo\",\"queue\":\"tills\",\"start\":\"{}\",\"topic\":\"call\",\"value\":{\"inbox.from\":{\"call\":\"62eb39d7-2\",\"id\":\"54\",\"key\":\"tills/continuation\",\"queue\":\"tills\",\"table\":\"inbox_jobs\"},\"note\":{\"text\":\"echo\"}}}',0,1,'2027-01-10 07:43:14.252980','1970-01-01 00:00:00.000000','2027-01-10 07:43:14.252980','2027-01-10 07:43:15.139440','inbox.to:2aef204bb4b07619:17995669942529800000000c7b1d4e0e3f6','54>tills/echo','{}',NULL,NULL,'delivered',NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (62,'inbox.signals','pending','{\"id\":\"57\",\"queue\":\"tills\",\"topic\":\"call\",\"value\":{\"inbox.from\":\"timer of 57\",\"note\":{\"text\":\"later\"}}}',0,0,'2027-01-11 07:44:14.376821','1970-01-01 00:00:00.000000','2027-01-10 07:43:14.384018',NULL,'inbox.to:cce352bf08a92d57;179965345437682100000007f81a5199121',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,'inbox.to:cce352bf08a92d57;179965345437682100000007f81a5199121',NULL);
INSERT INTO `inbox_jobs` VALUES (63,'inbox.signals','done','{\"id\":\"50\",\"queue\":\"tills\",\"topic\":\"call\",\"value\":{\"inbox.failed\":{\"deletes_when_done\":false,\"has_run\":false,\"job\":\"49\",\"key\":\"told\",\"queue\":\"tills\",\"reason\":\"cannot take fragile\",\"refusal_code\":\"\",\"sender_job\":\"50\",\"table\":\"inbox_jobs\",\"value\":{\"note\":{\"text\":\"fragile\"}},\"was_refused\":false}}}',0,1,'2027-01-10 07:43:14.323836','1970-01-01 00:00:00.000000','2027-01-10 07:43:14.323836','2027-01-10 07:43:15.067612','inbox.to:10bf8db4bd9b5821:179956699432383600000001956fa0fc6bd','49>tills/sender','{}',NULL,NULL,'delivered',NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (64,'tills','pending','{\"log\":\"+echo\"}',-1,0,'2037-01-07 07:43:15.344083','1970-01-01 00:00:00.000000','2027-01-10 07:43:14.683370',NULL,'tills/echo',NULL,'{}',NULL,NULL,NULL,NULL,'cb9132d0acceb65057f818c9f85e2633',NULL,'tills/echo',NULL);
INSERT INTO `inbox_jobs` VALUES (65,'inbox.signals','done','{\"id\":\"54\",\"queue\":\"tills\",\"topic\":\"call\",\"value\":{\"inbox.reply\":{\"call\":\"62eb39d7-2\",\"value\":\"+echo\"}}}',0,1,'2027-01-10 07:43:15.344083','1970-01-01 00:00:00.000000','2027-01-10 07:43:15.344083','2027-01-10 07:43:15.875306','inbox.to:e9393a9789e75467:179956699534408300000009f1149df1517','64>tills/continuation','{}',NULL,NULL,'delivered',NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (66,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-11 07:43:26.455332','1970-01-01 00:00:00.000000','2027-01-10 07:43:20.401682',NULL,'desks/timers',NULL,'{}',NULL,NULL,NULL,NULL,'943aaa90c97330122cdcff314401ead1',NULL,'desks/timers',NULL);
INSERT INTO `inbox_jobs` VALUES (67,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-11 07:43:26.702992','1970-01-01 00:00:00.000000','2027-01-10 07:43:22.004062',NULL,'desks/daily',NULL,'{}',NULL,NULL,NULL,NULL,'f640d86cfda8f8cf9c07333b66131752',NULL,'desks/daily',NULL);
INSERT INTO `inbox_jobs` VALUES (68,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-10 07:44:23.766335','1970-01-01 00:00:00.000000','2027-01-10 07:43:22.279195',NULL,'desks/fast',NULL,'{}',NULL,NULL,NULL,NULL,'69555132864b334849123c9d644e33bf',NULL,'desks/fast',NULL);
INSERT INTO `inbox_jobs` VALUES (69,'annexes','pending','{}',0,0,'2027-01-10 07:43:22.529575','1970-01-01 00:00:00.000000','2027-01-10 07:43:22.529575',NULL,'annexes/ada',NULL,'{}',NULL,NULL,NULL,NULL,'df8ef197ff982e0878a3637887193beb',NULL,'annexes/ada',NULL);
INSERT INTO `inbox_jobs` VALUES (70,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-09 07:43:26.806523','1970-01-01 00:00:00.000000','2027-01-10 07:43:22.779599',NULL,'desks/open',NULL,'{}',NULL,NULL,NULL,NULL,'a9c6ee7f96253f3eaa99f811c91011ad',NULL,'desks/open',NULL);
INSERT INTO `inbox_jobs` VALUES (71,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-11 07:43:26.924091','1970-01-01 00:00:00.000000','2027-01-10 07:43:23.029192',NULL,'desks/overdue',NULL,'{}',NULL,NULL,NULL,NULL,'56ad5cb191252a0a1889640213526764',NULL,'desks/overdue',NULL);
INSERT INTO `inbox_jobs` VALUES (72,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-09 07:43:26.924152','1970-01-01 00:00:00.000000','2027-01-10 07:43:23.264180',NULL,'desks/expiring',NULL,'{}',NULL,NULL,NULL,NULL,'8806332f1d8a625824d20c8244adc19d',NULL,'desks/expiring',NULL);
INSERT INTO `inbox_jobs` VALUES (73,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-09 07:43:27.074247','1970-01-01 00:00:00.000000','2027-01-10 07:43:23.515701',NULL,'desks/unread',NULL,'{}',NULL,NULL,NULL,NULL,'fe360f1615a7953e802804490e052591',NULL,'desks/unread',NULL);
INSERT INTO `inbox_jobs` VALUES (74,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-09 07:43:27.074397','1970-01-01 00:00:00.000000','2027-01-10 07:43:23.797601',NULL,'desks/job',NULL,'{}',NULL,NULL,NULL,NULL,'79dfbe162b3ed54310e3efc2b23b1a1a',NULL,'desks/job',NULL);
INSERT INTO `inbox_jobs` VALUES (75,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-11 07:43:27.131356','1970-01-01 00:00:00.000000','2027-01-10 07:43:24.059607',NULL,'desks/late',NULL,'{}',NULL,NULL,NULL,NULL,'2984dfb381ce0aaa8cff639d3ee521c3',NULL,'desks/late',NULL);
INSERT INTO `inbox_jobs` VALUES (76,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-09 07:43:27.131524','1970-01-01 00:00:00.000000','2027-01-10 07:43:24.325509',NULL,'desks/finished',NULL,'{}',NULL,NULL,NULL,NULL,'a2c3d5ddc70f82bc768aa92a94551ed6',NULL,'desks/finished',NULL);
INSERT INTO `inbox_jobs` VALUES (77,'visits','pending','holder',-1,0,'2027-02-09 07:43:26.667478','1970-01-01 00:00:00.000000','2027-01-10 07:43:24.627775',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'f0c9f8a6434c1449777b7f81485b84bb',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (78,'desks','pending','{\"log\":\"+hold+hold+hold+hold+hold\",\"promises\":[{\"id\":\"1fa2c26c-1\"},{\"id\":\"1fa2c26c-2\"},{\"id\":\"1fa2c26c-3\"},{\"id\":\"1fa2c26c-4\"},{\"id\":\"1fa2c26c-5\"}]}',-1,0,'2027-01-11 07:43:27.226906','1970-01-01 00:00:00.000000','2027-01-10 07:43:24.800054',NULL,'desks/holder',NULL,'{}',NULL,NULL,NULL,NULL,'1fa2c26c3443065719a719094a922f60',NULL,'desks/holder',NULL);
INSERT INTO `inbox_jobs` VALUES (79,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-11 07:43:27.227850','1970-01-01 00:00:00.000000','2027-01-10 07:43:25.052470',NULL,'desks/agent',NULL,'{}',NULL,NULL,NULL,NULL,'c2968091b78ea4d5c623fa580571b353',NULL,'desks/agent',NULL);
INSERT INTO `inbox_jobs` VALUES (80,'ledgers','pending','{\"log\":\"+stored\",\"promises\":[]}',-1,0,'2037-01-07 07:43:26.463171','1970-01-01 00:00:00.000000','2027-01-10 07:43:25.340994',NULL,'ledgers/ada',NULL,'{\"inbox-state-version\":\"2\"}',NULL,NULL,NULL,NULL,'146c80c6a869816f5a07eff2d94ec306',NULL,'ledgers/ada',NULL);
INSERT INTO `inbox_jobs` VALUES (81,'ledgers','pending','{\"log\":\"+stored\",\"promises\":[]}',-1,0,'2027-01-10 07:44:34.852953','1970-01-01 00:00:00.000000','2027-01-10 07:43:25.612714',NULL,'ledgers/bob',NULL,'{\"inbox-state-version\":\"2\"}','waits for other code since 2027-01-10T07:43:57.000000Z: its state has version 2, and the process that tried has 1; tried by #7c316cf9',NULL,NULL,NULL,'d5a4b614a9f8d785eba55836b0524c46',NULL,'ledgers/bob',NULL);
INSERT INTO `inbox_jobs` VALUES (82,'quotes','pending','job',0,0,'2027-01-10 07:43:27.074779','1970-01-01 00:00:00.000000','2027-01-10 07:43:27.074779',NULL,NULL,NULL,'{\"inbox-reply-to\":\"{\\\"call\\\":\\\"79dfbe16-1\\\",\\\"id\\\":\\\"74\\\",\\\"key\\\":\\\"desks/job\\\",\\\"queue\\\":\\\"desks\\\",\\\"table\\\":\\\"inbox_jobs\\\"}\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (83,'quotes','pending','late',0,0,'2027-01-10 07:43:27.131878','1970-01-01 00:00:00.000000','2027-01-10 07:43:27.131878',NULL,NULL,NULL,'{\"inbox-reply-to\":\"{\\\"call\\\":\\\"2984dfb3-1\\\",\\\"id\\\":\\\"75\\\",\\\"key\\\":\\\"desks/late\\\",\\\"queue\\\":\\\"desks\\\",\\\"table\\\":\\\"inbox_jobs\\\"}\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (84,'quotes','done','finished',0,1,'2027-01-10 07:43:27.131878','1970-01-01 00:00:00.000000','2027-01-10 07:43:27.131878','2027-01-10 07:44:24.768398',NULL,NULL,'{\"inbox-reply-to\":\"{\\\"call\\\":\\\"a2c3d5dd-1\\\",\\\"id\\\":\\\"76\\\",\\\"key\\\":\\\"desks/finished\\\",\\\"queue\\\":\\\"desks\\\",\\\"table\\\":\\\"inbox_jobs\\\"}\"}',NULL,NULL,'<finished>',NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (85,'quotes','pending','delegated',0,0,'2027-01-10 07:43:27.228310','1970-01-01 00:00:00.000000','2027-01-10 07:43:27.228310',NULL,NULL,NULL,'{\"inbox-reply-to\":\"{\\\"call\\\":\\\"c2968091-2\\\",\\\"id\\\":\\\"79\\\",\\\"key\\\":\\\"desks/agent\\\",\\\"queue\\\":\\\"desks\\\",\\\"table\\\":\\\"inbox_jobs\\\"}\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (86,'inbox.signals','pending','{\"id\":\"76\",\"queue\":\"desks\",\"topic\":\"call\",\"value\":{\"inbox.reply\":{\"call\":\"a2c3d5dd-1\",\"text\":\"<finished>\"}}}',0,0,'2027-01-10 07:44:24.768398','1970-01-01 00:00:00.000000','2027-01-10 07:44:24.768398',NULL,'inbox.to:4ca3b0d541e493ac:17995670647683980000000a832f13aaa1b','84>desks/finished','{}',NULL,NULL,NULL,NULL,NULL,NULL,'inbox.to:4ca3b0d541e493ac:17995670647683980000000a832f13aaa1b','1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (87,'desks','pending','{}',0,0,'2027-01-10 07:44:25.215522','1970-01-01 00:00:00.000000','2027-01-10 07:44:25.215522',NULL,'desks/reader',NULL,'{}',NULL,NULL,NULL,NULL,'fa0f40dd3c337277038b6ae993845b50',NULL,'desks/reader',NULL);
INSERT INTO `inbox_jobs` VALUES (88,'notices','done','queued',0,1,'2027-01-10 07:44:26.068511','1970-01-01 00:00:00.000000','2027-01-10 07:44:26.068511','2027-01-10 07:44:26.463433',NULL,NULL,'{\"traceparent\":\"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01\",\"tracestate\":\"shop=north\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (89,'inbox.signals','pending','{\"key\":\"desks/reader\",\"queue\":\"desks\",\"start\":\"{}\",\"topic\":\"call\",\"value\":{\"note\":{\"text\":\"queued\"}}}',0,0,'2027-01-10 07:44:26.463433','1970-01-01 00:00:00.000000','2027-01-10 07:44:26.463433',NULL,NULL,'desks/reader','{\"traceparent\":\"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01\",\"tracestate\":\"shop=north\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (90,'charges','done','key',0,1,'2027-01-10 07:44:26.579295','1970-01-01 00:00:00.000000','1999-12-31 23:59:58.125000','2027-01-10 07:44:27.251311',NULL,NULL,'{}',NULL,NULL,'job_charges_90_946684798125000',NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (91,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"bob\", \"value\": \"desk\"}',0,0,'2027-01-10 07:44:28.015285','1970-01-01 00:00:00.000000','2027-01-10 07:44:28.015285',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (92,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"bob\", \"value\": \"lamp\", \"message_key\": \"first\"}',0,0,'2027-01-10 07:44:28.067272','1970-01-01 00:00:00.000000','2027-01-10 07:44:28.067272',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (93,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"joe\", \"value\": \"rug\", \"start\": \"joe\"}',0,0,'2027-01-10 07:44:28.151697','1970-01-01 00:00:00.000000','2027-01-10 07:44:28.151697',NULL,NULL,'joe','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (94,'inbox.signals','pending','{\"queue\": \"sagas\", \"key\": \"racing\", \"signal\": \"yes\", \"value\": \"eve\"}',0,0,'2027-01-10 07:44:28.207752','1970-01-01 00:00:00.000000','2027-01-10 07:44:28.207752',NULL,NULL,'racing','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (95,'previews','pending','second',0,0,'2027-01-11 07:44:29.271443','1970-01-01 00:00:00.000000','2027-01-10 07:44:28.391704',NULL,'due',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'due',NULL);
INSERT INTO `inbox_jobs` VALUES (96,'previews','pending','second',0,0,'2027-02-09 07:44:29.671682','1970-01-01 00:00:00.000000','2027-01-10 07:44:28.743649',NULL,'debounced',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'debounced',NULL);
INSERT INTO `inbox_jobs` VALUES (97,'previews','pending','second',0,0,'2027-01-11 07:44:29.022164','1970-01-01 00:00:00.000000','2027-01-10 07:44:29.022164',NULL,'throttled',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'throttled',NULL);
INSERT INTO `inbox_jobs` VALUES (98,'codes','pending','stale',0,0,'2027-01-10 07:44:30.234556','1970-01-01 00:00:00.000000','2027-01-10 07:44:30.234556',NULL,NULL,NULL,'{\"inbox-expires\":\"2027-01-11T07:44:30.234556Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (99,'codes','pending','fresh',0,0,'2027-01-10 07:44:30.444640','1970-01-01 00:00:00.000000','2027-01-10 07:44:30.444640',NULL,NULL,NULL,'{\"inbox-expires\":\"2027-02-09T07:44:30.444640Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (100,'tenants','pending','ada',0,0,'2027-01-10 07:44:30.721004','1970-01-01 00:00:00.000000','2027-01-10 07:44:30.721004',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (101,'tenants','pending','ada',0,0,'2027-01-10 07:44:30.983690','1970-01-01 00:00:00.000000','2027-01-10 07:44:30.983690',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (102,'tenants','pending','bob',0,0,'2027-01-10 07:44:31.207668','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.207668',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (103,'notices','done','waiting',0,1,'2027-01-10 07:44:31.328943','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.328943','2027-01-10 07:44:31.571708',NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (104,'inbox.signals','pending','{\"key\":\"tills/waiting\",\"queue\":\"tills\",\"start\":\"{}\",\"topic\":\"call\",\"value\":{\"note\":{\"text\":\"second\"}}}',0,0,'2027-01-10 07:44:31.571708','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.571708',NULL,NULL,'tills/waiting','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (105,'inbox.signals','pending','{\"key\":\"tills/waiting\",\"queue\":\"tills\",\"start\":\"{}\",\"topic\":\"call\",\"value\":{\"note\":{\"text\":\"third\"}}}',0,0,'2027-01-10 07:44:31.571708','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.571708',NULL,NULL,'tills/waiting','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (106,'inbox.signals','pending','{\"key\":\"tills/new\",\"queue\":\"tills\",\"start\":\"{}\",\"topic\":\"call\",\"value\":{\"note\":{\"text\":\"Zoë\"}}}',0,0,'2027-01-10 07:44:31.571708','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.571708',NULL,NULL,'tills/new','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (107,'inbox.signals','pending','{\"queue\": \"tills\", \"key\": \"tills/waiting\", \"topic\": \"call\", \"start\": {}, \"message_key\": \"inserted\", \"value\": {\"note\": {\"text\": \"inserted\"}}}',0,0,'2027-01-10 07:44:31.639301','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.639301',NULL,NULL,'tills/waiting','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (108,'checkouts','done','finished',0,1,'2027-01-10 07:44:31.800358','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.800358','2027-01-10 07:44:32.371718',NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (109,'checkouts','pending','delayed',0,0,'2027-01-11 07:44:31.817591','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.817591',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (110,'checkouts','done','first',0,1,'2027-01-10 07:44:31.823734','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.823734','2027-01-10 07:44:32.484282',NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (111,'checkouts','done','second',0,1,'2027-01-10 07:44:31.823734','1970-01-01 00:00:00.000000','2027-01-10 07:44:31.823734','2027-01-10 07:44:32.576404',NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (112,'digests','done','all',0,1,'2027-01-10 07:44:33.912079','1970-01-01 00:00:00.000000','2027-01-10 07:44:33.912079','2027-01-10 07:44:34.065015',NULL,NULL,'{\"x-schedule-slot\":\"2027-01-09T18:30:00.000000Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (113,'digests','done','all',0,1,'2027-01-10 07:44:33.912079','1970-01-01 00:00:00.000000','2027-01-10 07:44:33.912079','2027-01-10 07:44:34.680710',NULL,NULL,'{\"x-schedule-slot\":\"2027-01-10T06:30:00.000000Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (114,'digests','done','once',0,1,'2027-01-10 07:44:33.997497','1970-01-01 00:00:00.000000','2027-01-10 07:44:33.997497','2027-01-10 07:44:34.794080',NULL,NULL,'{\"x-schedule-slot\":\"2027-01-10T00:00:00.000000Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO `inbox_messages` VALUES ('1fa2c26c3443065719a719094a922f60','',1,'held','open',NULL);
INSERT INTO `inbox_messages` VALUES ('2d97508b9649078f0b44dfaaebfcb60e','',1,'first',NULL,NULL);
INSERT INTO `inbox_messages` VALUES ('306c1d81fa606cd6168f20086752d848','call',3,NULL,'{\"inbox.from\":\"sent 1799566998687585\",\"note\":{\"text\": \"unread\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('4b29bc4d80e6cf690c18218fe641cb02','items',3,NULL,'\"desk\"',NULL);
INSERT INTO `inbox_messages` VALUES ('743ea3f79ace749e0b3a1ef8ec8903a9','call',2,NULL,'{\"inbox.from\":\"sent 1799566984944274\",\"note\":{\"text\": \"broken\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('743ea3f79ace749e0b3a1ef8ec8903a9','call',3,NULL,'{\"inbox.from\":\"sent 1799566985284676\",\"note\":{\"text\": \"last\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('79e0fbec00423c7625386ce60dc7498d','call',2,'unread','{\"inbox.from\":\"sent 1799566980695473\",\"add\": {\"item\": \"first\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('79e0fbec00423c7625386ce60dc7498d','call',4,NULL,'{\"inbox.from\":\"sent 1799566981347889\",\"add\": {\"item\": \"last\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('7dd0e1992b12d724d271d72e8657c53a','',1,'first',NULL,NULL);
INSERT INTO `inbox_messages` VALUES ('7dd0e1992b12d724d271d72e8657c53a','items',3,'unread','\"Zo\\u00eb\'s desk\"',NULL);
INSERT INTO `inbox_messages` VALUES ('7dd0e1992b12d724d271d72e8657c53a','items',4,NULL,'\"chair\"',NULL);
INSERT INTO `inbox_messages` VALUES ('aa238a532f9e26107b8a49fee718778e','call',1,NULL,'{\"inbox.from\":\"sent 1799566979260268\",\"add\": {\"item\": \"key\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('aa238a532f9e26107b8a49fee718778e','call',2,NULL,'{\"inbox.from\":\"sent 1799566980183735\",\"add\":{\"item\":\"gold\"},\"inbox.from\":[\"inbox_jobs\",\"wallets\",\"40\",\"wallets/sam\"]}','{}');
INSERT INTO `inbox_messages` VALUES ('aa238a532f9e26107b8a49fee718778e','call',3,NULL,'{\"inbox.from\":\"sent 1799566980183735\",\"add\":{\"item\":\"forged\"},\"inbox.from\":[\"inbox_jobs\",\"wallets\",\"40\",\"wallets/sam\"]}','{}');
INSERT INTO `inbox_messages` VALUES ('af5b6d0851e20cdda7a0c1950808bffe','items',1,NULL,'\"end\"','eve');
INSERT INTO `inbox_messages` VALUES ('af5b6d0851e20cdda7a0c1950808bffe','items',2,NULL,'\"shelf\"','successor');
INSERT INTO `inbox_messages` VALUES ('aside:233679869b472a98','48',1799566993832244,NULL,'{\"note\":{\"text\": \"fragile\"}}','{\"key\":\"tills/mail\",\"origin\":\"mail\",\"promise\":\"\",\"reason\":\"cannot take fragile\",\"request_key\":\"resent\",\"timer\":0,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:233679869b472a98','49',1799566994323836,NULL,'{\"note\":{\"text\":\"fragile\"}}','{\"key\":\"tills/told\",\"origin\":\"mail\",\"promise\":\"\",\"reason\":\"its sender was told, and may have undone its part: cannot take fragile\",\"timer\":0,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:233679869b472a98','51',1799566995344083,NULL,'{\"note\":{\"text\":\"fragile\"}}','{\"key\":\"tills/internal\",\"origin\":\"internal\",\"promise\":\"\",\"reason\":\"cannot take fragile\",\"timer\":0,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:233679869b472a98','52',1799566994615347,NULL,'{\"note\":{\"text\":\"fragile\"}}','{\"key\":\"tills/timer\",\"origin\":\"timer\",\"promise\":\"\",\"reason\":\"cannot take fragile\",\"timer\":1,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:233679869b472a98','53',1799566994615347,NULL,'{\"note\":{\"text\":\"fragile\"}}','{\"key\":\"tills/outdated\",\"origin\":\"timer\",\"promise\":\"\",\"reason\":\"cannot take fragile\",\"timer\":1,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:233679869b472a98','54',1799566995940149,NULL,'{\"forwarded\":{\"message\":{\"caller\":{\"id\":\"62eb39d7-1\"}},\"value\":\"+echo\"}}','{\"key\":\"tills/continuation\",\"origin\":\"continuation\",\"promise\":\"{\\\"due\\\":1802158994239705,\\\"kind\\\":\\\"promise\\\",\\\"serial\\\":1,\\\"target\\\":{\\\"message\\\":{\\\"forward\\\":{}},\\\"message_tag\\\":214278197,\\\"request_key\\\":\\\"resent\\\",\\\"sender\\\":null}}\",\"reason\":\"cannot take fragile reply +echo\",\"timer\":0,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:233679869b472a98','55',1799566994748018,NULL,'{\"linger\":{}}','{\"key\":\"tills/promise\",\"origin\":\"promise\",\"promise\":\"\",\"reason\":\"its handler has run, but its promise has failed: the actor has not kept its promise to reply in time\",\"timer\":0,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:587b8aadecebcab5','59',1799567000227505,NULL,'\"vase\"','{\"key\":\"basket\",\"reason\":\"postponed\",\"topic\":\"items\"}');
INSERT INTO `inbox_messages` VALUES ('aside:b8ebdd1a680faea4','36',1799566980101215,NULL,'{\"add\": {\"item\": \"forged\"}}','{\"key\":\"wallets/ada\",\"origin\":\"mail\",\"promise\":\"\",\"reason\":\"its sender may have read this refusal: Zoë refuses it\",\"request_key\":\"refused\",\"timer\":0,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:b8ebdd1a680faea4','36',1799566980101216,NULL,'{\"add\": {\"item\": \"fragile\"}}','{\"key\":\"wallets/ada\",\"origin\":\"mail\",\"promise\":\"\",\"reason\":\"it broke\",\"request_key\":\"thrown\",\"timer\":0,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:b8ebdd1a680faea4','37',1799566982193289,NULL,'{\"add\": {\"item\": \"postponed\"}}','{\"key\":\"wallets/bob\",\"origin\":\"mail\",\"promise\":\"\",\"reason\":\"set aside by an operator\",\"timer\":0,\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('c2968091b78ea4d5c623fa580571b353','',1,'delegated','open',NULL);
INSERT INTO `inbox_messages` VALUES ('d5a4b614a9f8d785eba55836b0524c46','call',2,NULL,'{\"inbox.from\":\"sent 1799567036534239\",\"note\": {\"text\": \"waiting\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('df8ef197ff982e0878a3637887193beb','call',1,NULL,'{\"inbox.from\":\"sent 1799567002529575\",\"note\": {\"text\": \"first\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('df8ef197ff982e0878a3637887193beb','call',2,NULL,'{\"inbox.from\":\"sent 1799567007074779\",\"inbox.from\":{\"call\":\"fe360f16-1\",\"id\":\"73\",\"key\":\"desks/unread\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"},\"note\":{\"text\":\"unread\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('e841b58e1df72f7518a8645bbb15c6a8','items',2,NULL,'\"vase\"','unused');
INSERT INTO `inbox_messages` VALUES ('ec87dde61df80d2a68bdc40eec2d49c9','call',2,NULL,'{\"inbox.from\":\"sent 1799566983752876\",\"note\":{\"text\": \"fragile\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('ec87dde61df80d2a68bdc40eec2d49c9','call',3,NULL,'{\"inbox.from\":\"sent 1799566984199384\",\"note\":{\"text\": \"last\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('fa0f40dd3c337277038b6ae993845b50','call',1,NULL,'{\"inbox.from\":\"sent 1799567065215522\",\"note\": {\"text\": \"first\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('fa0f40dd3c337277038b6ae993845b50','call',2,NULL,'{\"inbox.from\":\"sent 1799567065641185\",\"note\": {\"text\": \"second\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('fa0f40dd3c337277038b6ae993845b50','call',3,NULL,'{\"inbox.from\":\"sent 1799567066052850 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01 shop=north\",\"note\":{\"text\":\"traced\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('fcf2e7abdb4c217679823d843de55a47','call',1,NULL,'{\"inbox.from\":\"sent 1799566981687510\",\"add\": {\"item\": \"coin\"}}','{}');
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
INSERT INTO `inbox_outbox` VALUES (1,'shipments','Zoë','stored id','{\"shop\":\"north\",\"x-message-id\":\"f117e65f-6927-4cc7-b858-a73f6b541887\"}',0,'2027-01-10 07:42:44.674691','1970-01-01 00:00:00.000000','2027-01-10 07:42:44.674691',NULL);
INSERT INTO `inbox_outbox` VALUES (2,'shipments',NULL,'derived id','{}',0,'2027-01-10 07:42:44.783778','1970-01-01 00:00:00.000000','1999-12-31 23:59:58.125000',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_processes` (
  `id` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `seen_at` bigint(20) NOT NULL,
  `status` mediumtext NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_processes` VALUES ('d95058a0c472fda24ac27e553885abe8',1799567075438598,'{\"host\":\"host\",\"pid\":24530,\"queues\":[{\"capacity\":{\"jobs\":1,\"limited_keys\":0,\"most_a_minute\":0,\"most_at_once\":0,\"ordered\":false,\"saturated\":false},\"group\":\"backups\",\"nodes\":[],\"table\":\"inbox_jobs\"}],\"schedules\":[\"nightly\"],\"started_at\":1799567075437338,\"version\":\"0.5.0\"}');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_rates` (
  `id` bigint(20) NOT NULL,
  `stamp` bigint(20) NOT NULL,
  `expected_stamp` bigint(20) NOT NULL,
  `all_free_at` bigint(20) NOT NULL,
  `prune_at` bigint(20) NOT NULL,
  `free_at` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  PRIMARY KEY (`id`),
  KEY `prune_at` (`prune_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_rates` VALUES (1485266625306384971,8197057527383701767,0,1799567043303269,1799567047744075,'1799567043303269');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_replies` (
  `request_key` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `actor_key` varbinary(1020) NOT NULL,
  `job_table` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `reply` mediumtext DEFAULT NULL,
  `error` mediumtext DEFAULT NULL,
  `error_code` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin DEFAULT NULL,
  `expires_at` bigint(20) NOT NULL,
  `nonce` bigint(20) NOT NULL,
  PRIMARY KEY (`request_key`,`actor_key`,`job_table`),
  UNIQUE KEY `expires_at` (`expires_at`,`nonce`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_replies` VALUES ('Zoë\'s cart',0x696E626F782E6A6F62733A636865636B6F757473,'inbox_jobs','[108,0]',NULL,NULL,1799653471800358,6905279457082118179);
INSERT INTO `inbox_replies` VALUES ('delayed',0x696E626F782E6A6F62733A636865636B6F757473,'inbox_jobs','[109,0]',NULL,NULL,1799653471817591,3034553620940858684);
INSERT INTO `inbox_replies` VALUES ('last',0x74696C6C732F656E646564,'inbox_jobs','\"+first\"',NULL,NULL,1799653394384018,-89064622538872969);
INSERT INTO `inbox_replies` VALUES ('list',0x696E626F782E6A6F62733A636865636B6F757473,'inbox_jobs','[110,0]',NULL,NULL,1799653471823734,943090532108252267);
INSERT INTO `inbox_replies` VALUES ('list\n1',0x696E626F782E6A6F62733A636865636B6F757473,'inbox_jobs','[111,0]',NULL,NULL,1799653471823734,4494032755782011474);
INSERT INTO `inbox_replies` VALUES ('paid',0x77616C6C6574732F616461,'inbox_jobs','\"+Zoë\'s coin\"',NULL,NULL,1799653380101215,-2404907666031604327);
INSERT INTO `inbox_replies` VALUES ('refused',0x77616C6C6574732F616461,'inbox_jobs',NULL,'Zoë refuses it','constraint',1799653380101215,-2404907666031604328);
INSERT INTO `inbox_replies` VALUES ('resent',0x74696C6C732F636F6E74696E756174696F6E,'inbox_jobs',NULL,'the message was set aside: cannot take fragile reply +echo','handler_failed',1799653395940149,-920317850166119124);
INSERT INTO `inbox_replies` VALUES ('resent',0x74696C6C732F6D61696C,'inbox_jobs',NULL,'the message was set aside: cannot take fragile','handler_failed',1799653393832244,-89064625139707601);
INSERT INTO `inbox_replies` VALUES ('thrown',0x77616C6C6574732F616461,'inbox_jobs',NULL,'the message was set aside: it broke','handler_failed',1799653380101215,-2404907666031604329);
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
INSERT INTO `inbox_steps` VALUES ('04694c341f3fb8c5cc291318cea54be4','mailbox','mailbox','done',2,'call',1799566986955537,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('04694c341f3fb8c5cc291318cea54be4','message','next','waiting',1,'[\"call\",2,true]',1799566995344083,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('04694c341f3fb8c5cc291318cea54be4','restart','restart','done',0,'1',1799566994044379,NULL,1799566994044379);
INSERT INTO `inbox_steps` VALUES ('0cc238f895596514475e55d6346fe906','signal','approved','waiting',2,NULL,1799566961926396,1799653361926396,NULL);
INSERT INTO `inbox_steps` VALUES ('0cc238f895596514475e55d6346fe906','step','charge','done',1,'\"Zoë\'s overdue\"',1799566961872411,NULL,1799566961872460);
INSERT INTO `inbox_steps` VALUES ('0f423294bca8f855321d7f24845b49db','signal','approved','waiting',2,NULL,1799566961604756,1802158961604756,NULL);
INSERT INTO `inbox_steps` VALUES ('0f423294bca8f855321d7f24845b49db','step','charge','done',1,'\"Zoë\'s waiting\"',1799566961513332,NULL,1799566961513439);
INSERT INTO `inbox_steps` VALUES ('146c80c6a869816f5a07eff2d94ec306','mailbox','mailbox','done',1,'call',1799567005340994,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('146c80c6a869816f5a07eff2d94ec306','message','next','waiting',1,'[\"call\",1,true]',1799567006463171,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('146c80c6a869816f5a07eff2d94ec306','restart','restart','done',0,'1',1799567006463171,NULL,1799567006463171);
INSERT INTO `inbox_steps` VALUES ('1db4b2dbcd4794baa9c51c9d7c8e2089','mailbox','mailbox','done',3,'call',1799566977392734,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1db4b2dbcd4794baa9c51c9d7c8e2089','message','next','waiting',1,'[\"call\",3,true]',1799566980101215,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1db4b2dbcd4794baa9c51c9d7c8e2089','restart','restart','done',0,'1',1799566980101215,NULL,1799566980101215);
INSERT INTO `inbox_steps` VALUES ('1fa2c26c3443065719a719094a922f60','mailbox','mailbox','done',5,'call',1799567004800054,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1fa2c26c3443065719a719094a922f60','message','next','waiting',1,'[\"call\",5,true]',1799567007228310,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1fa2c26c3443065719a719094a922f60','restart','restart','done',0,'1',1799567007228310,NULL,1799567007228310);
INSERT INTO `inbox_steps` VALUES ('1fa2c26c3443065719a719094a922f60','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1802159007163425,\"kind\":\"promise\",\"serial\":1,\"target\":{\"message\":{\"hold\":{\"longest_days\":30}},\"message_tag\":1058341870,\"request_key\":\"held\",\"sender\":null}},{\"due\":1802159007163425,\"kind\":\"promise\",\"serial\":2,\"target\":{\"message\":null,\"message_tag\":1058341870,\"request_key\":\"\",\"sender\":{\"call\":\"inbox.reply:d22a8c25731bbddf from desks/holder\",\"id\":\"77\",\"key\":\"\",\"queue\":\"visits\",\"table\":\"inbox_jobs\"}}},{\"due\":1802159007163425,\"kind\":\"promise\",\"serial\":3,\"target\":{\"message\":null,\"message_tag\":1058341870,\"request_key\":\"\",\"sender\":{\"call\":\"a9c6ee7f-1\",\"id\":\"70\",\"key\":\"desks/open\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}}},{\"due\":1802159007163425,\"kind\":\"promise\",\"serial\":4,\"target\":{\"message\":null,\"message_tag\":1058341870,\"request_key\":\"\",\"sender\":{\"call\":\"56ad5cb1-1\",\"id\":\"71\",\"key\":\"desks/overdue\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}}},{\"due\":1799653407163425,\"kind\":\"promise\",\"serial\":5,\"target\":{\"message\":null,\"message_tag\":1058341870,\"request_key\":\"\",\"sender\":{\"call\":\"8806332f-1\",\"id\":\"72\",\"key\":\"desks/expiring\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}}}],\"last\":5}',1799567007228310,NULL,1799567007228310);
INSERT INTO `inbox_steps` VALUES ('2984dfb381ce0aaa8cff639d3ee521c3','mailbox','mailbox','done',1,'call',1799567004059607,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('2984dfb381ce0aaa8cff639d3ee521c3','message','next','waiting',1,'[\"call\",1,true]',1799567007131878,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('2984dfb381ce0aaa8cff639d3ee521c3','restart','restart','done',0,'1',1799567007131878,NULL,1799567007131878);
INSERT INTO `inbox_steps` VALUES ('2984dfb381ce0aaa8cff639d3ee521c3','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799653407105977,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"late\"}},\"serial\":1}],\"last\":1}',1799567007131878,NULL,1799567007131878);
INSERT INTO `inbox_steps` VALUES ('2d97508b9649078f0b44dfaaebfcb60e','mailbox','mailbox','done',1,'items',1799566972476524,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('2d97508b9649078f0b44dfaaebfcb60e','message','next','waiting',1,'[\"items\",1,false]',1799566974987662,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('2d97508b9649078f0b44dfaaebfcb60e','restart','restart','done',0,'1',1799566974987639,NULL,1799566974987639);
INSERT INTO `inbox_steps` VALUES ('306c1d81fa606cd6168f20086752d848','mailbox','mailbox','done',3,'call',1799566989188509,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('306c1d81fa606cd6168f20086752d848','message','next','waiting',1,'[\"call\",2,true]',1799566994384018,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('306c1d81fa606cd6168f20086752d848','restart','restart','done',0,'1',1799566994384018,NULL,1799566994384018);
INSERT INTO `inbox_steps` VALUES ('306c1d81fa606cd6168f20086752d848','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799653394376082,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"timer\"}},\"name\":\"timer\",\"serial\":1}],\"last\":1}',1799566994384018,NULL,1799566994384018);
INSERT INTO `inbox_steps` VALUES ('35fc0db5366e081061a9b3862941425b','signal','approved','done',0,'\"ada\"',1799566962687705,NULL,1799566962687705);
INSERT INTO `inbox_steps` VALUES ('35fc0db5366e081061a9b3862941425b','sleep','rest','waiting',2,NULL,1799566961671341,1799653361671341,NULL);
INSERT INTO `inbox_steps` VALUES ('35fc0db5366e081061a9b3862941425b','step','charge','done',1,'\"Zoë\'s early\"',1799566961586079,NULL,1799566961586124);
INSERT INTO `inbox_steps` VALUES ('3ba1549e2e13a7fc829971e04ce95e2a','mailbox','mailbox','done',2,'call',1799566986677208,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('3ba1549e2e13a7fc829971e04ce95e2a','message','next','waiting',1,'[\"call\",2,true]',1799566995187299,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('3ba1549e2e13a7fc829971e04ce95e2a','restart','restart','done',0,'1',1799566993976003,NULL,1799566993976003);
INSERT INTO `inbox_steps` VALUES ('4b29bc4d80e6cf690c18218fe641cb02','mailbox','mailbox','done',3,NULL,1799566992617296,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('4b29bc4d80e6cf690c18218fe641cb02','message','next','waiting',1,'[\"items\",1,false]',1799566993691701,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('4b29bc4d80e6cf690c18218fe641cb02','restart','restart','done',0,'1',1799566993691671,NULL,1799566993691671);
INSERT INTO `inbox_steps` VALUES ('501aedc1c20b15ab2820e67d991977de','cancel','cancel','done',0,NULL,1799566968680136,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('501aedc1c20b15ab2820e67d991977de','step','pay','retrying',2,'{\"code\":42,\"error\":\"Zoë\'s card\",\"tries\":1}',1799566968712562,1799652565418545,NULL);
INSERT INTO `inbox_steps` VALUES ('501aedc1c20b15ab2820e67d991977de','step','reserve','done',1,'null',1799566968700061,NULL,1799566968700117);
INSERT INTO `inbox_steps` VALUES ('56ad5cb191252a0a1889640213526764','mailbox','mailbox','done',1,'call',1799567003029192,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('56ad5cb191252a0a1889640213526764','message','next','waiting',1,'[\"call\",1,true]',1799567006924576,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('56ad5cb191252a0a1889640213526764','restart','restart','done',0,'1',1799567006924576,NULL,1799567006924576);
INSERT INTO `inbox_steps` VALUES ('56ad5cb191252a0a1889640213526764','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799653406915728,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"overdue\"}},\"serial\":1}],\"last\":1}',1799567006924576,NULL,1799567006924576);
INSERT INTO `inbox_steps` VALUES ('57458a65ddb1c8b2772c7492f3eaf230','mailbox','mailbox','done',2,'call',1799566985651534,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('57458a65ddb1c8b2772c7492f3eaf230','message','next','waiting',1,'[\"call\",2,true]',1799566993832244,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('57458a65ddb1c8b2772c7492f3eaf230','restart','restart','done',0,'1',1799566993832244,NULL,1799566993832244);
INSERT INTO `inbox_steps` VALUES ('59294a7ef59d29dd38c13c3713049e3c','mailbox','mailbox','done',2,'call',1799566979489051,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('59294a7ef59d29dd38c13c3713049e3c','message','next','waiting',1,'[\"call\",2,true]',1799566980183735,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('59294a7ef59d29dd38c13c3713049e3c','restart','restart','done',0,'1',1799566980183735,NULL,1799566980183735);
INSERT INTO `inbox_steps` VALUES ('5d95055b76aae65fcc6be29a978c364d','mailbox','mailbox','done',1,'call',1799566988743554,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('5d95055b76aae65fcc6be29a978c364d','message','next','waiting',1,'[\"call\",1,true]',1799566994252980,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('5d95055b76aae65fcc6be29a978c364d','restart','restart','done',0,'1',1799566994252980,NULL,1799566994252980);
INSERT INTO `inbox_steps` VALUES ('5d95055b76aae65fcc6be29a978c364d','signal','inbox.timers','done',0,'{\"entries\":[],\"last\":1}',1799566994748018,NULL,1799566994748018);
INSERT INTO `inbox_steps` VALUES ('62eb39d774c0eba813650ac60ddacc4b','mailbox','mailbox','done',2,'call',1799566988264208,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('62eb39d774c0eba813650ac60ddacc4b','message','next','waiting',1,'[\"call\",2,true]',1799566995940149,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('62eb39d774c0eba813650ac60ddacc4b','restart','restart','done',0,'1',1799566994252980,NULL,1799566994252980);
INSERT INTO `inbox_steps` VALUES ('62eb39d774c0eba813650ac60ddacc4b','signal','inbox.timers','done',0,'{\"entries\":[],\"last\":2}',1799566995940149,NULL,1799566995940149);
INSERT INTO `inbox_steps` VALUES ('69555132864b334849123c9d644e33bf','mailbox','mailbox','done',1,'call',1799567002279195,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('69555132864b334849123c9d644e33bf','message','next','waiting',1,'[\"call\",1,true]',1799567006703371,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('69555132864b334849123c9d644e33bf','restart','restart','done',0,'1',1799567006703371,NULL,1799567006703371);
INSERT INTO `inbox_steps` VALUES ('69555132864b334849123c9d644e33bf','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799567063765677,\"kind\":\"timer\",\"message\":{\"tick\":{\"timer\":\"fast\"}},\"name\":\"fast\",\"period\":20000,\"serial\":1,\"tick\":1799567063765677}],\"last\":1}',1799567063752166,NULL,1799567063752166);
INSERT INTO `inbox_steps` VALUES ('743ea3f79ace749e0b3a1ef8ec8903a9','mailbox','mailbox','done',3,NULL,1799566984671457,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('743ea3f79ace749e0b3a1ef8ec8903a9','message','next','waiting',1,'[\"call\",1,true,{\"alone_through\":0,\"are_due_alone\":false,\"due_after\":0,\"due_by\":0,\"expired_name\":0,\"expired_through\":0,\"first\":{\"last_chance_until\":0,\"ordinal\":2,\"rejection\":\"\",\"rejections\":0,\"request_key\":\"\",\"tries\":1,\"waits_since\":0},\"follows_crash\":false,\"is_unstarted\":false}]',1799566993899675,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('743ea3f79ace749e0b3a1ef8ec8903a9','restart','restart','done',0,'1',1799566993899675,NULL,1799566993899675);
INSERT INTO `inbox_steps` VALUES ('79dfbe162b3ed54310e3efc2b23b1a1a','mailbox','mailbox','done',1,'call',1799567003797601,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('79dfbe162b3ed54310e3efc2b23b1a1a','message','next','waiting',1,'[\"call\",1,true]',1799567007074779,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('79dfbe162b3ed54310e3efc2b23b1a1a','restart','restart','done',0,'1',1799567007074779,NULL,1799567007074779);
INSERT INTO `inbox_steps` VALUES ('79dfbe162b3ed54310e3efc2b23b1a1a','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1802159007040151,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"job\"}},\"serial\":1}],\"last\":1}',1799567007074779,NULL,1799567007074779);
INSERT INTO `inbox_steps` VALUES ('79e0fbec00423c7625386ce60dc7498d','mailbox','mailbox','done',4,'call',1799566978404973,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('79e0fbec00423c7625386ce60dc7498d','message','next','waiting',1,'[\"call\",1,true]',1799566980154042,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('79e0fbec00423c7625386ce60dc7498d','restart','restart','done',0,'1',1799566980154042,NULL,1799566980154042);
INSERT INTO `inbox_steps` VALUES ('7daffbf7f9def872b4a9a7242cf3b5e0','mailbox','mailbox','done',1,'call',1799566987371416,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('7daffbf7f9def872b4a9a7242cf3b5e0','message','next','waiting',1,'[\"call\",1,true]',1799566994132238,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('7daffbf7f9def872b4a9a7242cf3b5e0','restart','restart','done',0,'1',1799566994132238,NULL,1799566994132238);
INSERT INTO `inbox_steps` VALUES ('7daffbf7f9def872b4a9a7242cf3b5e0','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":200000000000000000,\"kind\":\"timer\",\"message\":null,\"name\":\"fragile\",\"serial\":1}],\"last\":1}',1799566994615347,NULL,1799566994615347);
INSERT INTO `inbox_steps` VALUES ('7dd0e1992b12d724d271d72e8657c53a','mailbox','mailbox','done',4,NULL,1799566971867292,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('7dd0e1992b12d724d271d72e8657c53a','message','next','done',1,'\"rare\"',1799566974703517,NULL,1799566974703546);
INSERT INTO `inbox_steps` VALUES ('7dd0e1992b12d724d271d72e8657c53a','restart','restart','done',0,'1',1799566974703485,NULL,1799566974703485);
INSERT INTO `inbox_steps` VALUES ('7dd0e1992b12d724d271d72e8657c53a','step','order','retrying',2,'{\"code\":23,\"error\":\"7dd0e1992b12d724d271d72e8657c53a-6be60d7281a829f7-1\",\"tries\":1}',1799566974703558,1799653374703635,NULL);
INSERT INTO `inbox_steps` VALUES ('8806332f1d8a625824d20c8244adc19d','mailbox','mailbox','done',1,'call',1799567003264180,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('8806332f1d8a625824d20c8244adc19d','message','next','waiting',1,'[\"call\",1,true]',1799567006924576,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('8806332f1d8a625824d20c8244adc19d','restart','restart','done',0,'1',1799567006924576,NULL,1799567006924576);
INSERT INTO `inbox_steps` VALUES ('8806332f1d8a625824d20c8244adc19d','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1802159006916358,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"expiring\"}},\"serial\":1}],\"last\":1}',1799567006924576,NULL,1799567006924576);
INSERT INTO `inbox_steps` VALUES ('94378ff73c5ea15cb751b449e72bbedc','cancel','cancel','done',0,NULL,1799566969075783,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('94378ff73c5ea15cb751b449e72bbedc','children','courier','timed_out',2,'1: 0',1799566969312400,1799566969313400,1799566969604389);
INSERT INTO `inbox_steps` VALUES ('94378ff73c5ea15cb751b449e72bbedc','sleep','cool off','waiting',3,NULL,1799566969680867,1799653369680867,NULL);
INSERT INTO `inbox_steps` VALUES ('94378ff73c5ea15cb751b449e72bbedc','step','reserve','done',1,'null',1799566969159785,NULL,1799566969159804);
INSERT INTO `inbox_steps` VALUES ('943aaa90c97330122cdcff314401ead1','mailbox','mailbox','done',5,'call',1799567000401682,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('943aaa90c97330122cdcff314401ead1','message','next','waiting',1,'[\"call\",5,true]',1799567006456380,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('943aaa90c97330122cdcff314401ead1','restart','restart','done',0,'1',1799567006456380,NULL,1799567006456380);
INSERT INTO `inbox_steps` VALUES ('943aaa90c97330122cdcff314401ead1','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799653406449842,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"due 1d\"}},\"name\":\"due\",\"serial\":1},{\"due\":1799653406449842,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"overtaken 1d\"}},\"name\":\"overtaken\",\"serial\":2},{\"due\":1802159006449842,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"later 30d\"}},\"name\":\"later\",\"serial\":3},{\"due\":1802159006449842,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"replaced 30d\"}},\"name\":\"replaced\",\"serial\":4},{\"due\":1802159006449842,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"cancelled 30d\"}},\"name\":\"cancelled\",\"serial\":5}],\"last\":5}',1799567006456380,NULL,1799567006456380);
INSERT INTO `inbox_steps` VALUES ('9674f34511367a26ce411cad09a5fd3a','mailbox','mailbox','done',2,NULL,1799566991564975,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('9674f34511367a26ce411cad09a5fd3a','message','next','waiting',1,'[\"call\",2,true,{\"alone_through\":0,\"are_due_alone\":false,\"due_after\":0,\"due_by\":0,\"expired_name\":0,\"expired_through\":0,\"first\":{\"last_chance_until\":0,\"ordinal\":0,\"rejection\":\"\",\"rejections\":0,\"request_key\":\"\",\"tries\":0,\"waits_since\":0},\"follows_crash\":false,\"is_unstarted\":true}]',1799566994384018,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('9674f34511367a26ce411cad09a5fd3a','restart','restart','done',0,'1',1799566994384018,NULL,1799566994384018);
INSERT INTO `inbox_steps` VALUES ('9f0ba4a020e49c398aba007e938cea70','mailbox','mailbox','done',2,'call',1799566987835613,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('9f0ba4a020e49c398aba007e938cea70','message','next','waiting',1,'[\"call\",2,true]',1799566997979302,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('9f0ba4a020e49c398aba007e938cea70','restart','restart','done',0,'1',1799566994132238,NULL,1799566994132238);
INSERT INTO `inbox_steps` VALUES ('9f0ba4a020e49c398aba007e938cea70','signal','inbox.timers','done',0,'{\"entries\":[],\"last\":1}',1799566997979302,NULL,1799566997979302);
INSERT INTO `inbox_steps` VALUES ('a2c3d5ddc70f82bc768aa92a94551ed6','mailbox','mailbox','done',1,'call',1799567004325509,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('a2c3d5ddc70f82bc768aa92a94551ed6','message','next','waiting',1,'[\"call\",1,true]',1799567007131878,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('a2c3d5ddc70f82bc768aa92a94551ed6','restart','restart','done',0,'1',1799567007131878,NULL,1799567007131878);
INSERT INTO `inbox_steps` VALUES ('a2c3d5ddc70f82bc768aa92a94551ed6','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1802159007106662,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"finished\"}},\"serial\":1}],\"last\":1}',1799567007131878,NULL,1799567007131878);
INSERT INTO `inbox_steps` VALUES ('a77093f90127cc3db52d60ddf5ec9990','step','charge','done',1,'\"Zoë\'s finished\"',1799566962066247,NULL,1799566962066289);
INSERT INTO `inbox_steps` VALUES ('a77093f90127cc3db52d60ddf5ec9990','step','ship','done',2,'\"a77093f90127cc3db52d60ddf5ec9990-46f06218e29ed3df\"',1799566962095884,NULL,1799566962095947);
INSERT INTO `inbox_steps` VALUES ('a9c6ee7f96253f3eaa99f811c91011ad','mailbox','mailbox','done',1,'call',1799567002779599,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('a9c6ee7f96253f3eaa99f811c91011ad','message','next','waiting',1,'[\"call\",1,true]',1799567006807159,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('a9c6ee7f96253f3eaa99f811c91011ad','restart','restart','done',0,'1',1799567006807159,NULL,1799567006807159);
INSERT INTO `inbox_steps` VALUES ('a9c6ee7f96253f3eaa99f811c91011ad','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1802159006804518,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"open\"}},\"serial\":1}],\"last\":1}',1799567006807159,NULL,1799567006807159);
INSERT INTO `inbox_steps` VALUES ('aa238a532f9e26107b8a49fee718778e','mailbox','mailbox','done',3,NULL,1799566979260268,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('af03470d5770decdaa3f89046841591c','mailbox','mailbox','done',2,'call',1799566978575499,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('af03470d5770decdaa3f89046841591c','message','next','waiting',1,'[\"call\",2,true]',1799566980154042,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('af03470d5770decdaa3f89046841591c','restart','restart','done',0,'1',1799566980154042,NULL,1799566980154042);
INSERT INTO `inbox_steps` VALUES ('af5b6d0851e20cdda7a0c1950808bffe','mailbox','mailbox','done',2,NULL,1799566976847816,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('b210df0a9c7d7b5b277895aa240926b5','step','charge','done',1,'\"Zoë\'s failed\"',1799566961926563,NULL,1799566961926601);
INSERT INTO `inbox_steps` VALUES ('c286ccf6134c50ece1f70b055d082d91','any','decision','waiting',2,NULL,1799566969295797,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c286ccf6134c50ece1f70b055d082d91','cancel','cancel','cancelled',0,NULL,1799566969075574,NULL,1799567067900138);
INSERT INTO `inbox_steps` VALUES ('c286ccf6134c50ece1f70b055d082d91','signal','no','waiting',0,NULL,1799566969295797,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c286ccf6134c50ece1f70b055d082d91','signal','yes','waiting',0,NULL,1799566969295797,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c286ccf6134c50ece1f70b055d082d91','step','reserve','done',1,'null',1799566969159647,NULL,1799566969159698);
INSERT INTO `inbox_steps` VALUES ('c2968091b78ea4d5c623fa580571b353','mailbox','mailbox','done',1,'call',1799567005052470,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c2968091b78ea4d5c623fa580571b353','message','next','waiting',1,'[\"call\",1,true]',1799567007228310,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c2968091b78ea4d5c623fa580571b353','restart','restart','done',0,'1',1799567007228310,NULL,1799567007228310);
INSERT INTO `inbox_steps` VALUES ('c2968091b78ea4d5c623fa580571b353','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1802159007165011,\"kind\":\"promise\",\"serial\":1,\"target\":{\"message\":{\"delegate\":{}},\"message_tag\":648485949,\"request_key\":\"delegated\",\"sender\":null}},{\"due\":1799653407165011,\"kind\":\"call\",\"message\":{\"delegated\":{}},\"promise\":1,\"serial\":2}],\"last\":2}',1799567007228310,NULL,1799567007228310);
INSERT INTO `inbox_steps` VALUES ('cb9132d0acceb65057f818c9f85e2633','mailbox','mailbox','done',1,'call',1799566994683370,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('cb9132d0acceb65057f818c9f85e2633','message','next','waiting',1,'[\"call\",1,true]',1799566995344083,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('cb9132d0acceb65057f818c9f85e2633','restart','restart','done',0,'1',1799566995344083,NULL,1799566995344083);
INSERT INTO `inbox_steps` VALUES ('cfeb49f98f156ce82d1eab8d3468fb95','sleep','rest','waiting',2,NULL,1799566962045589,1802158962045589,NULL);
INSERT INTO `inbox_steps` VALUES ('cfeb49f98f156ce82d1eab8d3468fb95','step','charge','done',1,'\"Zoë\'s asleep\"',1799566962020989,NULL,1799566962021028);
INSERT INTO `inbox_steps` VALUES ('d5a4b614a9f8d785eba55836b0524c46','mailbox','mailbox','done',2,'call',1799567005612714,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('d5a4b614a9f8d785eba55836b0524c46','message','next','waiting',1,'[\"call\",1,true]',1799567006606997,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('d5a4b614a9f8d785eba55836b0524c46','restart','restart','done',0,'1',1799567006606997,NULL,1799567006606997);
INSERT INTO `inbox_steps` VALUES ('d80348e6b6371360067effd9a1a041b3','mailbox','mailbox','done',3,'call',1799566989899534,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('d80348e6b6371360067effd9a1a041b3','message','next','waiting',1,'[\"call\",3,true]',1799566994384018,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('d80348e6b6371360067effd9a1a041b3','restart','restart','done',0,'1',1799566994384018,NULL,1799566994384018);
INSERT INTO `inbox_steps` VALUES ('d80348e6b6371360067effd9a1a041b3','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799653394376821,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"timer\"}},\"name\":\"timer\",\"serial\":1}],\"last\":1}',1799566994384018,NULL,1799566994384018);
INSERT INTO `inbox_steps` VALUES ('dab8ec437588d16c36e3f6f942692df3','cancel','cancel','done',0,NULL,1799566968488465,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('dab8ec437588d16c36e3f6f942692df3','sleep','cool off','waiting',3,NULL,1799566968567524,1799653368567524,NULL);
INSERT INTO `inbox_steps` VALUES ('dab8ec437588d16c36e3f6f942692df3','step','pay','failed',2,'{\"code\":42,\"error\":\"Zoë\'s card\",\"tries\":1}',1799566968547320,NULL,1799566968547366);
INSERT INTO `inbox_steps` VALUES ('dab8ec437588d16c36e3f6f942692df3','step','reserve','done',1,'null',1799566968507514,NULL,1799566968507600);
INSERT INTO `inbox_steps` VALUES ('df8ef197ff982e0878a3637887193beb','mailbox','mailbox','done',2,NULL,1799567002529575,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('e321edbe87a5b93d50a91179b244ff87','any','decision','done',2,'\"no\"',1799566969207343,NULL,1799566969235562);
INSERT INTO `inbox_steps` VALUES ('e321edbe87a5b93d50a91179b244ff87','cancel','cancel','done',0,NULL,1799566969000631,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('e321edbe87a5b93d50a91179b244ff87','signal','no','done',0,'\"ada\"',1799566967623412,NULL,1799566967623412);
INSERT INTO `inbox_steps` VALUES ('e321edbe87a5b93d50a91179b244ff87','signal','yes','done',0,'\"bob\"',1799566971079537,NULL,1799566971079537);
INSERT INTO `inbox_steps` VALUES ('e321edbe87a5b93d50a91179b244ff87','sleep','cool off','waiting',4,NULL,1799566969334619,1799653369334619,NULL);
INSERT INTO `inbox_steps` VALUES ('e321edbe87a5b93d50a91179b244ff87','step','reserve','done',1,'null',1799566969087839,NULL,1799566969087893);
INSERT INTO `inbox_steps` VALUES ('e781a33f01bb117acebb8351380290b0','mailbox','mailbox','done',2,'call',1799566986376570,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('e781a33f01bb117acebb8351380290b0','message','next','waiting',1,'[\"call\",2,true]',1799566994323836,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('e781a33f01bb117acebb8351380290b0','restart','restart','done',0,'1',1799566993972332,NULL,1799566993972332);
INSERT INTO `inbox_steps` VALUES ('e841b58e1df72f7518a8645bbb15c6a8','mailbox','mailbox','done',2,NULL,1799566973571411,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('e841b58e1df72f7518a8645bbb15c6a8','message','next','rejected',1,'0',1799566974987821,NULL,1799566974992222);
INSERT INTO `inbox_steps` VALUES ('ec87dde61df80d2a68bdc40eec2d49c9','mailbox','mailbox','done',3,NULL,1799566983436285,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ec87dde61df80d2a68bdc40eec2d49c9','message','next','waiting',1,'[\"call\",1,true,{\"alone_through\":0,\"are_due_alone\":false,\"due_after\":0,\"due_by\":0,\"expired_name\":0,\"expired_through\":0,\"first\":{\"last_chance_until\":0,\"ordinal\":2,\"rejection\":\"\",\"rejections\":0,\"request_key\":\"\",\"tries\":1,\"waits_since\":0},\"follows_crash\":false,\"is_unstarted\":false}]',1799566993735303,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ec87dde61df80d2a68bdc40eec2d49c9','restart','restart','done',0,'1',1799566993735303,NULL,1799566993735303);
INSERT INTO `inbox_steps` VALUES ('f0c9f8a6434c1449777b7f81485b84bb','signal','inbox.reply:d22a8c25731bbddf from desks/holder','waiting',2,NULL,1799567006644144,1802159006644144,NULL);
INSERT INTO `inbox_steps` VALUES ('f0c9f8a6434c1449777b7f81485b84bb','step','hold','done',1,'\"inbox.reply:d22a8c25731bbddf from desks/holder\"',1799567006443671,NULL,1799567006444133);
INSERT INTO `inbox_steps` VALUES ('f640d86cfda8f8cf9c07333b66131752','mailbox','mailbox','done',1,'call',1799567002004062,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('f640d86cfda8f8cf9c07333b66131752','message','next','waiting',1,'[\"call\",1,true]',1799567006703371,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('f640d86cfda8f8cf9c07333b66131752','restart','restart','done',0,'1',1799567006703371,NULL,1799567006703371);
INSERT INTO `inbox_steps` VALUES ('f640d86cfda8f8cf9c07333b66131752','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799653406685181,\"kind\":\"timer\",\"message\":{\"tick\":{\"timer\":\"daily\"}},\"name\":\"daily\",\"period\":86400000000,\"serial\":1,\"tick\":1799653406685181}],\"last\":1}',1799567006703371,NULL,1799567006703371);
INSERT INTO `inbox_steps` VALUES ('fa0f40dd3c337277038b6ae993845b50','mailbox','mailbox','done',3,NULL,1799567065215522,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('fc60215580a429ecc199f116e923c5d2','children','labels','waiting',2,'4',1799566961703602,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('fc60215580a429ecc199f116e923c5d2','step','charge','done',1,'\"Zoë\'s parent\"',1799566961607090,NULL,1799566961607142);
INSERT INTO `inbox_steps` VALUES ('fcf2e7abdb4c217679823d843de55a47','mailbox','mailbox','done',1,NULL,1799566981687510,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('fe360f1615a7953e802804490e052591','mailbox','mailbox','done',1,'call',1799567003515701,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('fe360f1615a7953e802804490e052591','message','next','waiting',1,'[\"call\",1,true]',1799567007074779,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('fe360f1615a7953e802804490e052591','restart','restart','done',0,'1',1799567007074779,NULL,1799567007074779);
INSERT INTO `inbox_steps` VALUES ('fe360f1615a7953e802804490e052591','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1802159007039492,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"unread\"}},\"serial\":1}],\"last\":1}',1799567007074779,NULL,1799567007074779);
INSERT INTO `inbox_steps` VALUES ('ff956449f2c21d9fd5b12176685e5406','any','decision','waiting',2,NULL,1799566968911991,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ff956449f2c21d9fd5b12176685e5406','cancel','cancel','done',0,NULL,1799566968808415,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ff956449f2c21d9fd5b12176685e5406','signal','no','waiting',0,NULL,1799566968911991,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ff956449f2c21d9fd5b12176685e5406','signal','yes','waiting',0,NULL,1799566968911991,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ff956449f2c21d9fd5b12176685e5406','step','reserve','done',1,'null',1799566968850467,NULL,1799566968850504);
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
  UNIQUE KEY `jobs_unique` (`unique_key` DESC),
  KEY `jobs_claim` (`queue`,`processed_at`,`priority`,`due`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=9 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `jobs` VALUES (1,'mails','ada',NULL,0,'2027-01-10 07:42:20.367552',2,'1970-01-01 00:00:00.000000','2027-01-10 07:42:21.967883','2027-01-10 07:42:20.372022',NULL,NULL,'{}',0x646F6E65);
INSERT INTO `jobs` VALUES (2,'mails.dead','ada',NULL,0,'2027-01-10 07:42:20.664245',4,'1970-01-01 00:00:00.000000',NULL,'2027-01-10 07:42:20.671299',NULL,'2027-01-10T07:42:22Z attempt 1: no reason given\n2027-01-10T07:42:22Z attempt 2: no reason given\n2027-01-10T07:42:22Z attempt 3: no reason given\n','{}',0x64656164);
INSERT INTO `jobs` VALUES (3,'mails','ada',NULL,0,'2027-02-09 07:42:22.404667',2,'1970-01-01 00:00:00.000000',NULL,'2027-01-10 07:42:20.987693','exit code 1','2027-01-10T07:42:22Z attempt 1: exit code 1\n','{}',0x6661696C6564);
INSERT INTO `jobs` VALUES (4,'mails','ada',NULL,0,'2027-01-10 07:42:22.904500',2,'2027-02-09 07:42:24.023265',NULL,'2027-01-10 07:42:22.915325',NULL,NULL,'{}',0x6C6561736564);
INSERT INTO `jobs` VALUES (5,'mails','ada',NULL,0,'2027-01-10 07:42:23.736169',2,'2027-01-10 07:42:35.012717',NULL,'2027-01-10 07:42:23.743435',NULL,NULL,'{}',0x65787069726564);
INSERT INTO `jobs` VALUES (6,'mails','ada',NULL,0,'2027-02-09 07:42:24.584034',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-10 07:42:24.584888',NULL,NULL,'{}',0x64656C61796564);
INSERT INTO `jobs` VALUES (7,'mails','Zoë',NULL,-1,'2027-01-10 07:42:24.865882',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-10 07:42:24.872231',NULL,NULL,'{\"note\":\"it\'s \\\"é\\\"\"}',0x72656164792000FF275C0AC3A9);
INSERT INTO `jobs` VALUES (8,'mails','ada','weekly',0,'2027-02-09 07:42:25.736260',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-10 07:42:25.743880',NULL,NULL,'{}',0x756E69717565);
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
INSERT INTO `outbox` VALUES (1,'orders','2027-01-10 07:42:58.577990',1,'1970-01-01 00:00:00.000000','2027-01-10 07:42:28.872529','2027-01-10 07:42:28.583745',NULL,'{\"shop\":\"north\",\"x-message-id\":\"b57987dd-7cd5-417e-b548-c9dfbb6ee50d\"}',0x70726F636573736564);
INSERT INTO `outbox` VALUES (2,'orders','2027-01-10 07:42:58.586192',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-10 07:42:28.586446',NULL,'{\"shop\":\"north\",\"x-message-id\":\"ec12e1c4-4037-4f8f-bf68-d307e96a1c95\"}',0x77616974696E67);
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
INSERT INTO `parcels` VALUES (2,'bob','2027-01-10 07:42:25.157365',1,0x7265616479);
INSERT INTO `parcels` VALUES (3,'eve','2027-02-09 07:42:25.401572',1,0x64656C61796564);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `seen_messages` (
  `message_id` varchar(255) NOT NULL,
  `seen_at` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `seen_messages` VALUES ('message-1','2027-01-10 07:42:28');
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
INSERT INTO `small_jobs` VALUES (1,'exports','2027-01-10 07:42:26.064356',1,'1970-01-01 00:00:00.000000','{}',0x706175736564);
