-- Recorded 2027-01-01 by 0ae25de7.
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
INSERT INTO `dead_parcels` VALUES (1,'ada','2027-01-01 02:30:53.666307',4,0x64656164);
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
INSERT INTO `inbox_children` VALUES ('0e24bbee5114eb65b6101ab79faf45ab',0,'couriers','inbox_jobs','31','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('bb75993f0a27f91f4cd2afe93aca119f',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO `inbox_children` VALUES ('bb75993f0a27f91f4cd2afe93aca119f',1,'labels','inbox_jobs','23','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('eccf432569022af728c7d150cec49078',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO `inbox_children` VALUES ('eccf432569022af728c7d150cec49078',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO `inbox_children` VALUES ('eccf432569022af728c7d150cec49078',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('eccf432569022af728c7d150cec49078',3,'labels','inbox_jobs','20','unfinished',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_control` (
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `name` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `value` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  PRIMARY KEY (`kind`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_control` VALUES ('pause','small_jobs exports','2027-01-01T02:30:54Z by user@host (scoped)');
INSERT INTO `inbox_control` VALUES ('schedule','daily-report','2027-01-01T02:30:55.087569Z');
INSERT INTO `inbox_control` VALUES ('schedule','nightly','2027-01-01T02:31:07.495340Z');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','inbox_jobs | backups | nightly','2027-01-01T02:31:07.495340Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','small_jobs | reports | daily-report','2027-01-01T02:30:55.087569Z 1 1 4294967294* 8190* 127* UTC');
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
INSERT INTO `inbox_fan_outs` VALUES ('0e24bbee5114eb65b6101ab79faf45ab','bc8797f471483e0bd3263013f6828796','courier',1,1798770660617064,'{\"due_column\":\"run_at\",\"group\":\"sagas\",\"id\":30,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
INSERT INTO `inbox_fan_outs` VALUES ('bb75993f0a27f91f4cd2afe93aca119f','ec1b37c34f675675dfdfd25454c53a80','after',1,1798770658661187,'{\"due_column\":\"run_at\",\"group\":\"books\",\"id\":21,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
INSERT INTO `inbox_fan_outs` VALUES ('eccf432569022af728c7d150cec49078','ea55442ebb58989dcefcec0e4169f3c8','labels',2,1798770658321297,'{\"due_column\":\"run_at\",\"group\":\"orders\",\"id\":12,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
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
INSERT INTO `inbox_ingested` VALUES ('inbox_jobs payments','payments payment-1',1798770659);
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
) ENGINE=InnoDB AUTO_INCREMENT=60 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin COMMENT='libinbox standard table, version 1';
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_jobs` VALUES (1,'letters','done','done',0,1,'2027-01-01 02:30:56.344140','1970-01-01 00:00:00.000000','2027-01-01 02:30:56.344140','2027-01-01 02:30:56.814933',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (2,'letters','failed','dead',0,3,'2027-01-01 02:30:56.465485','1970-01-01 00:00:00.000000','2027-01-01 02:30:56.465485','2027-01-01 02:30:56.911035',NULL,'bob','{}',NULL,'2027-01-01T02:30:56Z attempt 1: no reason given\n2027-01-01T02:30:56Z attempt 2: no reason given\n2027-01-01T02:30:56Z attempt 3: no reason given\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (3,'letters','pending','failed',0,1,'2027-01-02 02:30:56.887418','1970-01-01 00:00:00.000000','2027-01-01 02:30:56.566297',NULL,NULL,'eve','{}','exit code 1','2027-01-01T02:30:56Z attempt 1: exit code 1\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (4,'letters','running','leased',0,1,'2027-01-01 02:30:57.040858','2027-01-31 02:30:58.000000','2027-01-01 02:30:57.040858',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-31 02:30:58.000000');
INSERT INTO `inbox_jobs` VALUES (5,'letters','running','expired',0,1,'2027-01-01 02:30:57.317549','2027-01-01 02:31:08.000000','2027-01-01 02:30:57.317549',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-01 02:31:08.000000');
INSERT INTO `inbox_jobs` VALUES (6,'letters','pending','unique',0,0,'2027-01-31 02:30:57.651465','1970-01-01 00:00:00.000000','2027-01-01 02:30:57.651465',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,'weekly',NULL);
INSERT INTO `inbox_jobs` VALUES (7,'letters','discarded','cancelled',0,1,'2027-01-01 02:30:57.764862','1970-01-01 00:00:00.000000','2027-01-01 02:30:57.764862','2027-01-01 02:30:57.885742',NULL,NULL,'{}','cancelled','2027-01-01T02:30:57Z attempt 1: cancelled\n',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (8,'letters','pending','behind',0,0,'2027-01-01 02:30:57.977274','1970-01-01 00:00:00.000000','2027-01-01 02:30:57.977274',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (9,'letters','pending','ready \'\\\né',-1,0,'2027-01-01 02:30:58.043483','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.043483',NULL,NULL,'Zoë','{\"note\":\"it\'s \\\"é\\\"\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (10,'orders','pending','waiting',-1,0,'2027-01-31 02:30:58.332471','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.113654',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'5e03e1077d60dc5e612c82a112a4e4be',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (11,'orders','pending','early',-1,0,'2027-01-02 02:30:58.309915','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.113654',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'0f2f005e1cffbaaacd7232bce896ce95',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (12,'orders','pending','parent',-1,0,'2036-12-29 02:30:58.344408','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.113654',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'ea55442ebb58989dcefcec0e4169f3c8',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (13,'orders','pending','overdue',-1,0,'2027-01-02 02:30:58.359813','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.113654',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'1046a572ac8aa655b8543a00727c24f2',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (14,'orders','pending','failed',0,1,'2027-01-02 00:27:30.532945','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.113654',NULL,NULL,NULL,'{}','step \"ship\" threw: c5a49515d6fa3ff1e6cdcfac2174e33a-46f06218e29ed3df','2027-01-01T02:30:58Z attempt 1: step \"ship\" threw: c5a49515d6fa3ff1e6cdcfac2174e33a-46f06218e29ed3df\n',NULL,NULL,'c5a49515d6fa3ff1e6cdcfac2174e33a',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (15,'orders','pending','asleep',-1,0,'2027-01-31 02:30:58.375750','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.113654',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'6f6d96a6c929d7e1df78c6aaf905a572',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (16,'orders','done','finished',0,1,'2027-01-01 02:30:58.113654','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.113654','2027-01-01 02:30:58.384456',NULL,NULL,'{}',NULL,NULL,'Zoë\'s finished',NULL,'e3985fc8cceb9ac6491ef1f60e6daffc',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (17,'labels','done','done',0,1,'2027-01-01 02:30:58.321297','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.321297','2027-01-01 02:30:58.893724',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'eccf432569022af728c7d150cec49078:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (18,'labels','discarded','dropped',0,1,'2027-01-01 02:30:58.321297','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.321297','2027-01-01 02:30:58.934058',NULL,NULL,'{}',NULL,'2027-01-01T02:30:58Z attempt 1: no reason given\n',NULL,NULL,NULL,'eccf432569022af728c7d150cec49078:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (19,'labels','pending','snooze 1d',0,0,'2027-01-02 02:30:59.025728','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.321297',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'eccf432569022af728c7d150cec49078:2',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (20,'labels','pending','snooze 30d',0,0,'2027-01-31 02:30:59.097713','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.321297',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'eccf432569022af728c7d150cec49078:3',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (21,'books','pending','Hamlet',0,0,'2036-12-29 02:30:58.661187','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.661187',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'ec1b37c34f675675dfdfd25454c53a80',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (22,'labels','done','done',0,1,'2027-01-01 02:30:58.661187','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.661187','2027-01-01 02:30:59.140494',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'bb75993f0a27f91f4cd2afe93aca119f:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (23,'labels','pending','snooze 1d',0,0,'2027-01-02 02:30:59.160292','1970-01-01 00:00:00.000000','2027-01-01 02:30:58.661187',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'bb75993f0a27f91f4cd2afe93aca119f:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (24,'payments','pending','payment-1',0,0,'2027-01-01 02:30:59.626697','1970-01-01 00:00:00.000000','2027-01-01 02:30:59.626697',NULL,NULL,NULL,'{\"x-message-id\":\"payment-1\",\"x-message-topic\":\"payments\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (25,'sagas','pending','declined',-1,0,'2027-01-02 02:31:00.542144','1970-01-01 00:00:00.000000','2027-01-01 02:30:59.725993',NULL,'declined',NULL,'{}',NULL,NULL,NULL,NULL,'1854cb66d5992a0da49dc1b1634db978',NULL,'declined',NULL);
INSERT INTO `inbox_jobs` VALUES (26,'sagas','pending','retrying',0,0,'2027-01-02 02:17:37.248736','1970-01-01 00:00:00.000000','2027-01-01 02:30:59.802098',NULL,'retrying',NULL,'{}',NULL,NULL,NULL,NULL,'84ed85b8822890bee24aaf4c78eda671',NULL,'retrying',NULL);
INSERT INTO `inbox_jobs` VALUES (27,'sagas','pending','racing',-1,0,'2036-12-29 02:31:00.547288','1970-01-01 00:00:00.000000','2027-01-01 02:30:59.892339',NULL,'racing',NULL,'{}',NULL,NULL,NULL,NULL,'611bd33c52c80075d6373613bfb7ccbd',NULL,'racing',NULL);
INSERT INTO `inbox_jobs` VALUES (28,'sagas','pending','raced',-1,0,'2027-01-02 02:31:00.627632','1970-01-01 00:00:00.000000','2027-01-01 02:30:59.975500',NULL,'raced',NULL,'{}',NULL,NULL,NULL,NULL,'b0a6ffaad64b1ed01e453b5ab60bac05',NULL,'raced',NULL);
INSERT INTO `inbox_jobs` VALUES (29,'sagas','pending','cancelled',-1,0,'2027-01-01 02:31:05.861712','1970-01-01 00:00:00.000000','2027-01-01 02:31:00.049143',NULL,'cancelled',NULL,'{}',NULL,NULL,NULL,NULL,'c0d73f3e95a0472b95cd5c28ac879cea',NULL,'cancelled',NULL);
INSERT INTO `inbox_jobs` VALUES (30,'sagas','pending','impatient',-1,0,'2027-01-02 02:31:00.684173','1970-01-01 00:00:00.000000','2027-01-01 02:31:00.136892',NULL,'impatient',NULL,'{}',NULL,NULL,NULL,NULL,'bc8797f471483e0bd3263013f6828796',NULL,'impatient',NULL);
INSERT INTO `inbox_jobs` VALUES (31,'couriers','pending','impatient',0,0,'2027-01-01 02:31:00.617064','1970-01-01 00:00:00.000000','2027-01-01 02:31:00.617064',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'0e24bbee5114eb65b6101ab79faf45ab:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (32,'carts','pending','ada, lamp',-1,0,'2027-01-02 02:31:01.860378','1970-01-01 00:00:00.000000','2027-01-01 02:31:01.260446',NULL,'ada',NULL,'{}',NULL,NULL,NULL,NULL,'841a11e597cb0df0ec1bd4fbdb7ffda3',NULL,'ada',NULL);
INSERT INTO `inbox_jobs` VALUES (33,'carts','pending','bob, lamp',-1,0,'2036-12-29 02:31:01.881682','1970-01-01 00:00:00.000000','2027-01-01 02:31:01.362561',NULL,'bob',NULL,'{}',NULL,NULL,NULL,NULL,'ac053d3ff5a3798970e717458c8361b2',NULL,'bob',NULL);
INSERT INTO `inbox_jobs` VALUES (34,'carts','failed','sam',-1,1,'2027-01-01 02:31:01.520281','1970-01-01 00:00:00.000000','2027-01-01 02:31:01.520281','2027-01-01 02:31:01.888095','sam',NULL,'{}','the value of message \"next\" does not decode: [json.exception.type_error.302] type must be string, but is number','2027-01-01T02:31:01Z attempt 1: the value of message \"next\" does not decode: [json.exception.type_error.302] type must be string, but is number\n',NULL,NULL,'a4ae88d1cc3fd581f2b17c518b146e03',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (35,'carts','pending','eve',0,0,'2027-01-01 02:31:02.479300','1970-01-01 00:00:00.000000','2027-01-01 02:31:02.479300',NULL,'eve',NULL,'{}',NULL,NULL,NULL,NULL,'e38630c4b6b16f6a0dacc1a66fe2c53d',NULL,'eve',NULL);
INSERT INTO `inbox_jobs` VALUES (36,'wallets','pending','{\"items\":\"+Zoë\'s coin\"}',-1,0,'2036-12-29 02:31:03.911581','1970-01-01 00:00:00.000000','2027-01-01 02:31:02.659951',NULL,'wallets/ada',NULL,'{}',NULL,NULL,NULL,NULL,'fbad9064a4cfc5c1c34e67580a167e1d',NULL,'wallets/ada',NULL);
INSERT INTO `inbox_jobs` VALUES (37,'wallets','pending','{\"items\":\"+coin\"}',-1,0,'2027-01-01 02:31:04.227872','1970-01-01 00:00:00.000000','2027-01-01 02:31:02.923559',NULL,'wallets/bob',NULL,'{}',NULL,NULL,NULL,NULL,'9f37a4572f6db41146482d6d052477b2',NULL,'wallets/bob',NULL);
INSERT INTO `inbox_jobs` VALUES (38,'wallets','pending','{\"items\":\"\"}',-1,0,'2036-12-29 02:31:03.954069','1970-01-01 00:00:00.000000','2027-01-01 02:31:02.987886',NULL,'wallets/tim',NULL,'{}',NULL,NULL,NULL,NULL,'220d7a9bcbcd5981ff3897e4fad80f28',NULL,'wallets/tim',NULL);
INSERT INTO `inbox_jobs` VALUES (39,'vaults','pending','{}',0,0,'2027-01-01 02:31:03.345771','1970-01-01 00:00:00.000000','2027-01-01 02:31:03.345771',NULL,'vaults/sam',NULL,'{}',NULL,NULL,NULL,NULL,'078057f3ddfa8a983f263d038cebd4b1',NULL,'vaults/sam',NULL);
INSERT INTO `inbox_jobs` VALUES (40,'wallets','pending','{\"items\":\"\"}',-1,0,'2036-12-29 02:31:04.011310','1970-01-01 00:00:00.000000','2027-01-01 02:31:03.429897',NULL,'wallets/sam',NULL,'{}',NULL,NULL,NULL,NULL,'c2a3115bb2c975f9f6d6b12c20e9d5e0',NULL,'wallets/sam',NULL);
INSERT INTO `inbox_jobs` VALUES (41,'inbox.signals','pending','{\"id\":\"38\",\"queue\":\"wallets\",\"topic\":\"call\",\"value\":{\"add\":{\"item\":\"timer 1\"}}}',0,0,'2027-01-02 02:31:03.954069','1970-01-01 00:00:00.000000','2027-01-01 02:31:03.954069',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (42,'inbox.signals','pending','{\"id\":\"38\",\"queue\":\"wallets\",\"topic\":\"call\",\"value\":{\"add\":{\"item\":\"timer 30\"}}}',0,0,'2027-01-31 02:31:03.954069','1970-01-01 00:00:00.000000','2027-01-01 02:31:03.954069',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (43,'inbox.signals','done','{\"key\":\"vaults/sam\",\"queue\":\"vaults\",\"start\":\"{}\",\"topic\":\"call\",\"value\":{\"add\":{\"item\":\"gold\"},\"inbox.from\":[\"inbox_jobs\",\"wallets\",\"40\"]}}',0,1,'2027-01-01 02:31:04.011310','1970-01-01 00:00:00.000000','2027-01-01 02:31:04.011310','2027-01-01 02:31:04.057943',NULL,'40>vaults/sam','{}',NULL,NULL,'stored',NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (44,'inbox.signals','done','{\"key\":\"vaults/sam\",\"queue\":\"vaults\",\"start\":\"{}\",\"topic\":\"call\",\"value\":{\"add\":{\"item\":\"forged\"},\"inbox.from\":[\"inbox_jobs\",\"wallets\",\"40\"]}}',0,1,'2027-01-01 02:31:04.011310','1970-01-01 00:00:00.000000','2027-01-01 02:31:04.011310','2027-01-01 02:31:04.074026',NULL,'40>vaults/sam','{}',NULL,NULL,'stored',NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (45,'wallets','pending','{}',0,0,'2027-01-01 02:31:04.756680','1970-01-01 00:00:00.000000','2027-01-01 02:31:04.756680',NULL,'wallets/eve',NULL,'{}',NULL,NULL,NULL,NULL,'75db68ac92dcaa680857ccb3db31e751',NULL,'wallets/eve',NULL);
INSERT INTO `inbox_jobs` VALUES (46,'metered','done','counted',0,1,'2027-01-01 02:31:05.158894','1970-01-01 00:00:00.000000','2027-01-01 02:31:05.158894','2027-01-01 02:31:05.377961',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (47,'metered','pending','limited',0,0,'2027-01-01 02:31:05.713046','1970-01-01 00:00:00.000000','2027-01-01 02:31:05.713046',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (48,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"bob\", \"value\": \"desk\"}',0,0,'2027-01-01 02:31:05.917106','1970-01-01 00:00:00.000000','2027-01-01 02:31:05.917106',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (49,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"bob\", \"value\": \"lamp\", \"message_key\": \"first\"}',0,0,'2027-01-01 02:31:05.940695','1970-01-01 00:00:00.000000','2027-01-01 02:31:05.940695',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (50,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"joe\", \"value\": \"rug\", \"start\": \"joe\"}',0,0,'2027-01-01 02:31:05.965562','1970-01-01 00:00:00.000000','2027-01-01 02:31:05.965562',NULL,NULL,'joe','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (51,'inbox.signals','pending','{\"queue\": \"sagas\", \"key\": \"racing\", \"signal\": \"yes\", \"value\": \"eve\"}',0,0,'2027-01-01 02:31:05.994229','1970-01-01 00:00:00.000000','2027-01-01 02:31:05.994229',NULL,NULL,'racing','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (52,'previews','pending','second',0,0,'2027-01-02 02:31:06.367856','1970-01-01 00:00:00.000000','2027-01-01 02:31:06.071317',NULL,'due',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'due',NULL);
INSERT INTO `inbox_jobs` VALUES (53,'previews','pending','second',0,0,'2027-01-31 02:31:06.435094','1970-01-01 00:00:00.000000','2027-01-01 02:31:06.165064',NULL,'debounced',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'debounced',NULL);
INSERT INTO `inbox_jobs` VALUES (54,'previews','pending','second',0,0,'2027-01-02 02:31:06.287735','1970-01-01 00:00:00.000000','2027-01-01 02:31:06.287735',NULL,'throttled',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'throttled',NULL);
INSERT INTO `inbox_jobs` VALUES (55,'codes','pending','stale',0,0,'2027-01-01 02:31:06.717575','1970-01-01 00:00:00.000000','2027-01-01 02:31:06.717575',NULL,NULL,NULL,'{\"inbox-expires\":\"2027-01-02T02:31:06.717575Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (56,'codes','pending','fresh',0,0,'2027-01-01 02:31:06.805656','1970-01-01 00:00:00.000000','2027-01-01 02:31:06.805656',NULL,NULL,NULL,'{\"inbox-expires\":\"2027-01-31T02:31:06.805656Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (57,'tenants','pending','ada',0,0,'2027-01-01 02:31:06.933002','1970-01-01 00:00:00.000000','2027-01-01 02:31:06.933002',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (58,'tenants','pending','ada',0,0,'2027-01-01 02:31:07.064031','1970-01-01 00:00:00.000000','2027-01-01 02:31:07.064031',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (59,'tenants','pending','bob',0,0,'2027-01-01 02:31:07.266869','1970-01-01 00:00:00.000000','2027-01-01 02:31:07.266869',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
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
INSERT INTO `inbox_messages` VALUES ('078057f3ddfa8a983f263d038cebd4b1','call',1,NULL,'{\"add\": {\"item\": \"key\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('078057f3ddfa8a983f263d038cebd4b1','call',2,NULL,'{\"add\":{\"item\":\"gold\"},\"inbox.from\":[\"inbox_jobs\",\"wallets\",\"40\"]}','{}');
INSERT INTO `inbox_messages` VALUES ('078057f3ddfa8a983f263d038cebd4b1','call',3,NULL,'{\"add\":{\"item\":\"forged\"},\"inbox.from\":[\"inbox_jobs\",\"wallets\",\"40\"]}','{}');
INSERT INTO `inbox_messages` VALUES ('75db68ac92dcaa680857ccb3db31e751','call',1,NULL,'{\"add\": {\"item\": \"coin\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('841a11e597cb0df0ec1bd4fbdb7ffda3','',1,'first',NULL,NULL);
INSERT INTO `inbox_messages` VALUES ('841a11e597cb0df0ec1bd4fbdb7ffda3','items',3,'unread','\"Zo\\u00eb\'s desk\"',NULL);
INSERT INTO `inbox_messages` VALUES ('841a11e597cb0df0ec1bd4fbdb7ffda3','items',4,NULL,'\"chair\"',NULL);
INSERT INTO `inbox_messages` VALUES ('9f37a4572f6db41146482d6d052477b2','call',2,'unread','{\"add\": {\"item\": \"first\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('9f37a4572f6db41146482d6d052477b2','call',4,NULL,'{\"add\": {\"item\": \"last\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('a4ae88d1cc3fd581f2b17c518b146e03','items',2,NULL,'\"vase\"','unused');
INSERT INTO `inbox_messages` VALUES ('ac053d3ff5a3798970e717458c8361b2','',1,'first',NULL,NULL);
INSERT INTO `inbox_messages` VALUES ('aside:b8ebdd1a680faea4','36',1798770663911581,NULL,'{\"add\":{\"item\":\"fragile\"}}','{\"key\":\"wallets/ada\",\"reason\":\"it broke\",\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:b8ebdd1a680faea4','37',1798770665060469,NULL,'{\"add\": {\"item\": \"postponed\"}}','{\"key\":\"wallets/bob\",\"reason\":\"set aside by an operator\",\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('e38630c4b6b16f6a0dacc1a66fe2c53d','items',1,NULL,'\"end\"','eve');
INSERT INTO `inbox_messages` VALUES ('e38630c4b6b16f6a0dacc1a66fe2c53d','items',2,NULL,'\"shelf\"','successor');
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
INSERT INTO `inbox_outbox` VALUES (1,'shipments','Zoë','stored id','{\"shop\":\"north\",\"x-message-id\":\"dabcc5c6-e4c9-4393-87a9-aedf8dc70a04\"}',0,'2027-01-01 02:30:59.316945','1970-01-01 00:00:00.000000','2027-01-01 02:30:59.316945',NULL);
INSERT INTO `inbox_outbox` VALUES (2,'shipments',NULL,'derived id','{}',0,'2027-01-01 02:30:59.359606','1970-01-01 00:00:00.000000','1999-12-31 23:59:58.125000',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_processes` (
  `id` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `seen_at` bigint(20) NOT NULL,
  `status` mediumtext NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_processes` VALUES ('bb66a25e3c301daf40f9f4c9851bf097',1798770667504914,'{\"host\":\"host\",\"pid\":22987,\"queues\":[{\"capacity\":{\"jobs\":1,\"limited_keys\":0,\"most_a_minute\":0,\"most_at_once\":0,\"ordered\":false,\"saturated\":false},\"group\":\"backups\",\"nodes\":[],\"table\":\"inbox_jobs\"}],\"schedules\":[\"nightly\"],\"started_at\":1798770667500713,\"version\":\"0.3.0\"}');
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
INSERT INTO `inbox_rates` VALUES (1485266625306384971,2104429993103081717,0,1798770725853240,1798770733963851,'1798770725853240');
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
INSERT INTO `inbox_replies` VALUES ('paid',0x77616C6C6574732F616461,'inbox_jobs','\"+Zoë\'s coin\"',NULL,NULL,1798857063911581,931209012745755846);
INSERT INTO `inbox_replies` VALUES ('refused',0x77616C6C6574732F616461,'inbox_jobs',NULL,'Zoë refuses it','constraint',1798857063911581,931209012745755847);
INSERT INTO `inbox_replies` VALUES ('thrown',0x77616C6C6574732F616461,'inbox_jobs',NULL,'the message was set aside: it broke','handler_failed',1798857063911581,931209012745755848);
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
INSERT INTO `inbox_steps` VALUES ('078057f3ddfa8a983f263d038cebd4b1','mailbox','mailbox','done',3,NULL,1798770663345771,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('0f2f005e1cffbaaacd7232bce896ce95','signal','approved','done',0,'\"ada\"',1798770658471045,NULL,1798770658471045);
INSERT INTO `inbox_steps` VALUES ('0f2f005e1cffbaaacd7232bce896ce95','sleep','rest','waiting',2,NULL,1798770658309413,1798857058309413,NULL);
INSERT INTO `inbox_steps` VALUES ('0f2f005e1cffbaaacd7232bce896ce95','step','charge','done',1,'\"Zoë\'s early\"',1798770658297150,NULL,1798770658297191);
INSERT INTO `inbox_steps` VALUES ('1046a572ac8aa655b8543a00727c24f2','signal','approved','waiting',2,NULL,1798770658357781,1798857058357781,NULL);
INSERT INTO `inbox_steps` VALUES ('1046a572ac8aa655b8543a00727c24f2','step','charge','done',1,'\"Zoë\'s overdue\"',1798770658331435,NULL,1798770658331494);
INSERT INTO `inbox_steps` VALUES ('1854cb66d5992a0da49dc1b1634db978','cancel','cancel','done',0,NULL,1798770660472333,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1854cb66d5992a0da49dc1b1634db978','sleep','cool off','waiting',3,NULL,1798770660541624,1798857060541624,NULL);
INSERT INTO `inbox_steps` VALUES ('1854cb66d5992a0da49dc1b1634db978','step','pay','failed',2,'{\"code\":42,\"error\":\"Zoë\'s card\",\"tries\":1}',1798770660533835,NULL,1798770660533884);
INSERT INTO `inbox_steps` VALUES ('1854cb66d5992a0da49dc1b1634db978','step','reserve','done',1,'null',1798770660498373,NULL,1798770660498445);
INSERT INTO `inbox_steps` VALUES ('220d7a9bcbcd5981ff3897e4fad80f28','mailbox','mailbox','done',2,'call',1798770662987886,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('220d7a9bcbcd5981ff3897e4fad80f28','message','next','waiting',1,'[\"call\",2,true]',1798770663947462,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('220d7a9bcbcd5981ff3897e4fad80f28','restart','restart','done',0,'2',1798770663947446,NULL,1798770663947446);
INSERT INTO `inbox_steps` VALUES ('5e03e1077d60dc5e612c82a112a4e4be','signal','approved','waiting',2,NULL,1798770658300976,1801362658300976,NULL);
INSERT INTO `inbox_steps` VALUES ('5e03e1077d60dc5e612c82a112a4e4be','step','charge','done',1,'\"Zoë\'s waiting\"',1798770658289825,NULL,1798770658289889);
INSERT INTO `inbox_steps` VALUES ('611bd33c52c80075d6373613bfb7ccbd','any','decision','waiting',2,NULL,1798770660542640,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('611bd33c52c80075d6373613bfb7ccbd','cancel','cancel','done',0,NULL,1798770660482309,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('611bd33c52c80075d6373613bfb7ccbd','signal','no','waiting',0,NULL,1798770660542640,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('611bd33c52c80075d6373613bfb7ccbd','signal','yes','waiting',0,NULL,1798770660542640,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('611bd33c52c80075d6373613bfb7ccbd','step','reserve','done',1,'null',1798770660534041,NULL,1798770660534051);
INSERT INTO `inbox_steps` VALUES ('6f6d96a6c929d7e1df78c6aaf905a572','sleep','rest','waiting',2,NULL,1798770658374992,1801362658374992,NULL);
INSERT INTO `inbox_steps` VALUES ('6f6d96a6c929d7e1df78c6aaf905a572','step','charge','done',1,'\"Zoë\'s asleep\"',1798770658368612,NULL,1798770658368925);
INSERT INTO `inbox_steps` VALUES ('75db68ac92dcaa680857ccb3db31e751','mailbox','mailbox','done',1,NULL,1798770664756680,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('841a11e597cb0df0ec1bd4fbdb7ffda3','mailbox','mailbox','done',4,NULL,1798770661260446,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('841a11e597cb0df0ec1bd4fbdb7ffda3','message','next','done',1,'\"rare\"',1798770661859970,NULL,1798770661859991);
INSERT INTO `inbox_steps` VALUES ('841a11e597cb0df0ec1bd4fbdb7ffda3','restart','restart','done',0,'1',1798770661859950,NULL,1798770661859950);
INSERT INTO `inbox_steps` VALUES ('841a11e597cb0df0ec1bd4fbdb7ffda3','step','order','retrying',2,'{\"code\":23,\"error\":\"841a11e597cb0df0ec1bd4fbdb7ffda3-6be60d7281a829f7-1\",\"tries\":1}',1798770661859999,1798857061860059,NULL);
INSERT INTO `inbox_steps` VALUES ('84ed85b8822890bee24aaf4c78eda671','cancel','cancel','done',0,NULL,1798770660475096,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('84ed85b8822890bee24aaf4c78eda671','step','pay','retrying',2,'{\"code\":42,\"error\":\"Zoë\'s card\",\"tries\":1}',1798770660542459,1798856257248441,NULL);
INSERT INTO `inbox_steps` VALUES ('84ed85b8822890bee24aaf4c78eda671','step','reserve','done',1,'null',1798770660533995,NULL,1798770660534010);
INSERT INTO `inbox_steps` VALUES ('9f37a4572f6db41146482d6d052477b2','mailbox','mailbox','done',4,NULL,1798770662923559,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('9f37a4572f6db41146482d6d052477b2','message','next','waiting',1,'[\"call\",1,true]',1798770663941467,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('9f37a4572f6db41146482d6d052477b2','restart','restart','done',0,'1',1798770663941437,NULL,1798770663941437);
INSERT INTO `inbox_steps` VALUES ('a4ae88d1cc3fd581f2b17c518b146e03','mailbox','mailbox','done',2,NULL,1798770661520281,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('a4ae88d1cc3fd581f2b17c518b146e03','message','next','rejected',1,'0',1798770661877401,NULL,1798770661886226);
INSERT INTO `inbox_steps` VALUES ('ac053d3ff5a3798970e717458c8361b2','mailbox','mailbox','done',1,'items',1798770661362561,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ac053d3ff5a3798970e717458c8361b2','message','next','waiting',1,'[\"items\",1,false]',1798770661877221,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ac053d3ff5a3798970e717458c8361b2','restart','restart','done',0,'1',1798770661877193,NULL,1798770661877193);
INSERT INTO `inbox_steps` VALUES ('b0a6ffaad64b1ed01e453b5ab60bac05','any','decision','done',2,'\"no\"',1798770660545160,NULL,1798770660547600);
INSERT INTO `inbox_steps` VALUES ('b0a6ffaad64b1ed01e453b5ab60bac05','cancel','cancel','done',0,NULL,1798770660490079,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('b0a6ffaad64b1ed01e453b5ab60bac05','signal','no','done',0,'\"ada\"',1798770660233491,NULL,1798770660233491);
INSERT INTO `inbox_steps` VALUES ('b0a6ffaad64b1ed01e453b5ab60bac05','signal','yes','done',0,'\"bob\"',1798770661129105,NULL,1798770661129105);
INSERT INTO `inbox_steps` VALUES ('b0a6ffaad64b1ed01e453b5ab60bac05','sleep','cool off','waiting',4,NULL,1798770660617175,1798857060617175,NULL);
INSERT INTO `inbox_steps` VALUES ('b0a6ffaad64b1ed01e453b5ab60bac05','step','reserve','done',1,'null',1798770660534076,NULL,1798770660534087);
INSERT INTO `inbox_steps` VALUES ('bc8797f471483e0bd3263013f6828796','cancel','cancel','done',0,NULL,1798770660505336,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('bc8797f471483e0bd3263013f6828796','children','courier','timed_out',2,'1: 0',1798770660557542,1798770660558542,1798770660660574);
INSERT INTO `inbox_steps` VALUES ('bc8797f471483e0bd3263013f6828796','sleep','cool off','waiting',3,NULL,1798770660683595,1798857060683595,NULL);
INSERT INTO `inbox_steps` VALUES ('bc8797f471483e0bd3263013f6828796','step','reserve','done',1,'null',1798770660534144,NULL,1798770660534155);
INSERT INTO `inbox_steps` VALUES ('c0d73f3e95a0472b95cd5c28ac879cea','any','decision','waiting',2,NULL,1798770660547662,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c0d73f3e95a0472b95cd5c28ac879cea','cancel','cancel','cancelled',0,NULL,1798770660505246,NULL,1798770665861712);
INSERT INTO `inbox_steps` VALUES ('c0d73f3e95a0472b95cd5c28ac879cea','signal','no','waiting',0,NULL,1798770660547662,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c0d73f3e95a0472b95cd5c28ac879cea','signal','yes','waiting',0,NULL,1798770660547662,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c0d73f3e95a0472b95cd5c28ac879cea','step','reserve','done',1,'null',1798770660534110,NULL,1798770660534120);
INSERT INTO `inbox_steps` VALUES ('c2a3115bb2c975f9f6d6b12c20e9d5e0','mailbox','mailbox','done',2,'call',1798770663429897,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c2a3115bb2c975f9f6d6b12c20e9d5e0','message','next','waiting',1,'[\"call\",2,true]',1798770663968151,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c2a3115bb2c975f9f6d6b12c20e9d5e0','restart','restart','done',0,'2',1798770663968137,NULL,1798770663968137);
INSERT INTO `inbox_steps` VALUES ('c5a49515d6fa3ff1e6cdcfac2174e33a','step','charge','done',1,'\"Zoë\'s failed\"',1798770658357928,NULL,1798770658357963);
INSERT INTO `inbox_steps` VALUES ('e38630c4b6b16f6a0dacc1a66fe2c53d','mailbox','mailbox','done',2,NULL,1798770662479300,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('e3985fc8cceb9ac6491ef1f60e6daffc','step','charge','done',1,'\"Zoë\'s finished\"',1798770658372634,NULL,1798770658372714);
INSERT INTO `inbox_steps` VALUES ('e3985fc8cceb9ac6491ef1f60e6daffc','step','ship','done',2,'\"e3985fc8cceb9ac6491ef1f60e6daffc-46f06218e29ed3df\"',1798770658375265,NULL,1798770658375302);
INSERT INTO `inbox_steps` VALUES ('ea55442ebb58989dcefcec0e4169f3c8','children','labels','waiting',2,'4',1798770658315388,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ea55442ebb58989dcefcec0e4169f3c8','step','charge','done',1,'\"Zoë\'s parent\"',1798770658309549,NULL,1798770658309632);
INSERT INTO `inbox_steps` VALUES ('fbad9064a4cfc5c1c34e67580a167e1d','mailbox','mailbox','done',3,'call',1798770662659951,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('fbad9064a4cfc5c1c34e67580a167e1d','message','next','waiting',1,'[\"call\",3,true]',1798770663911208,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('fbad9064a4cfc5c1c34e67580a167e1d','restart','restart','done',0,'3',1798770663911187,NULL,1798770663911187);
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
INSERT INTO `jobs` VALUES (1,'mails','ada',NULL,0,'2027-01-01 02:30:53.402476',2,'1970-01-01 00:00:00.000000','2027-01-01 02:30:53.794055','2027-01-01 02:30:53.406654',NULL,NULL,'{}',0x646F6E65);
INSERT INTO `jobs` VALUES (2,'mails.dead','ada',NULL,0,'2027-01-01 02:30:53.536736',4,'1970-01-01 00:00:00.000000',NULL,'2027-01-01 02:30:53.537414',NULL,'2027-01-01T02:30:53Z attempt 1: no reason given\n2027-01-01T02:30:53Z attempt 2: no reason given\n2027-01-01T02:30:53Z attempt 3: no reason given\n','{}',0x64656164);
INSERT INTO `jobs` VALUES (3,'mails','ada',NULL,0,'2027-01-31 02:30:53.884747',2,'1970-01-01 00:00:00.000000',NULL,'2027-01-01 02:30:53.606210','exit code 1','2027-01-01T02:30:53Z attempt 1: exit code 1\n','{}',0x6661696C6564);
INSERT INTO `jobs` VALUES (4,'mails','ada',NULL,0,'2027-01-01 02:30:54.062357',2,'2027-01-31 02:30:55.000000',NULL,'2027-01-01 02:30:54.066526',NULL,NULL,'{}',0x6C6561736564);
INSERT INTO `jobs` VALUES (5,'mails','ada',NULL,0,'2027-01-01 02:30:54.291762',2,'2027-01-01 02:31:05.000000',NULL,'2027-01-01 02:30:54.292536',NULL,NULL,'{}',0x65787069726564);
INSERT INTO `jobs` VALUES (6,'mails','ada',NULL,0,'2027-01-31 02:30:54.524500',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-01 02:30:54.525195',NULL,NULL,'{}',0x64656C61796564);
INSERT INTO `jobs` VALUES (7,'mails','Zoë',NULL,-1,'2027-01-01 02:30:54.584320',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-01 02:30:54.585052',NULL,NULL,'{\"note\":\"it\'s \\\"é\\\"\"}',0x72656164792000FF275C0AC3A9);
INSERT INTO `jobs` VALUES (8,'mails','ada','weekly',0,'2027-01-31 02:30:54.824593',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-01 02:30:54.826248',NULL,NULL,'{}',0x756E69717565);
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
INSERT INTO `outbox` VALUES (1,'orders','2027-01-01 02:31:25.384064',1,'1970-01-01 00:00:00.000000','2027-01-01 02:30:55.449253','2027-01-01 02:30:55.384491',NULL,'{\"shop\":\"north\",\"x-message-id\":\"13d907cf-c52a-4a06-9a13-ac888559aa82\"}',0x70726F636573736564);
INSERT INTO `outbox` VALUES (2,'orders','2027-01-01 02:31:25.384824',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-01 02:30:55.385000',NULL,'{\"shop\":\"north\",\"x-message-id\":\"48a228cb-fdd5-4071-b4ab-6306223a350b\"}',0x77616974696E67);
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
INSERT INTO `parcels` VALUES (2,'bob','2027-01-01 02:30:54.669027',1,0x7265616479);
INSERT INTO `parcels` VALUES (3,'eve','2027-01-31 02:30:54.736357',1,0x64656C61796564);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `seen_messages` (
  `message_id` varchar(255) NOT NULL,
  `seen_at` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `seen_messages` VALUES ('message-1','2027-01-01 02:30:55');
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
INSERT INTO `small_jobs` VALUES (1,'exports','2027-01-01 02:30:54.899398',1,'1970-01-01 00:00:00.000000','{}',0x706175736564);
