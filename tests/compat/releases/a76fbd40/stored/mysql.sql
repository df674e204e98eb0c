-- Recorded 2027-01-04 by a76fbd40.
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
INSERT INTO `dead_parcels` VALUES (1,'ada','2027-01-04 18:41:39.496303',4,0x64656164);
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
INSERT INTO `inbox_children` VALUES ('18b9e54192ef61a92270fca810a3120d',0,'labels','inbox_jobs','22','done','<done>');
INSERT INTO `inbox_children` VALUES ('18b9e54192ef61a92270fca810a3120d',1,'labels','inbox_jobs','23','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('1f56af94f421827cf01c8f2ddf89ddca',0,'labels','inbox_jobs','17','done','<done>');
INSERT INTO `inbox_children` VALUES ('1f56af94f421827cf01c8f2ddf89ddca',1,'labels','inbox_jobs','18','dropped','');
INSERT INTO `inbox_children` VALUES ('1f56af94f421827cf01c8f2ddf89ddca',2,'labels','inbox_jobs','19','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('1f56af94f421827cf01c8f2ddf89ddca',3,'labels','inbox_jobs','20','unfinished',NULL);
INSERT INTO `inbox_children` VALUES ('edbeed3d2286d30c263a416bac555616',0,'couriers','inbox_jobs','31','unfinished',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_control` (
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `name` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `value` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  PRIMARY KEY (`kind`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_control` VALUES ('pause','small_jobs exports','2027-01-04T18:41:41Z by user@host (scoped)');
INSERT INTO `inbox_control` VALUES ('schedule','daily-report','2027-01-04T18:41:41.542504Z');
INSERT INTO `inbox_control` VALUES ('schedule','nightly','2027-01-04T18:41:58.894433Z');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','inbox_jobs | backups | nightly','2027-01-04T18:41:58.894433Z 1 1 4294967294* 8190* 127* UTC');
INSERT INTO `inbox_control` VALUES ('schedule_cursor','small_jobs | reports | daily-report','2027-01-04T18:41:41.542504Z 1 1 4294967294* 8190* 127* UTC');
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
INSERT INTO `inbox_fan_outs` VALUES ('18b9e54192ef61a92270fca810a3120d','63963a3dbf77d1cbaba00f06b6c488ec','after',1,1799088105532074,'{\"due_column\":\"run_at\",\"group\":\"books\",\"id\":21,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
INSERT INTO `inbox_fan_outs` VALUES ('1f56af94f421827cf01c8f2ddf89ddca','cf3155715fe310aca7297b62d6ff8e4f','labels',2,1799088105205817,'{\"due_column\":\"run_at\",\"group\":\"orders\",\"id\":12,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
INSERT INTO `inbox_fan_outs` VALUES ('edbeed3d2286d30c263a416bac555616','63aa26d0f86ea42b8f990b2b3858b96a','courier',1,1799088107401184,'{\"due_column\":\"run_at\",\"group\":\"sagas\",\"id\":30,\"id_column\":\"id\",\"run_id_column\":\"run_id\",\"table\":\"inbox_jobs\"}');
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
INSERT INTO `inbox_ingested` VALUES ('inbox_jobs payments','payments payment-1',1799088106);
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
) ENGINE=InnoDB AUTO_INCREMENT=84 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin COMMENT='libinbox standard table, version 1';
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_jobs` VALUES (1,'letters','done','done',0,1,'2027-01-04 18:41:43.102154','1970-01-01 00:00:00.000000','2027-01-04 18:41:43.102154','2027-01-04 18:41:43.515927',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (2,'letters','failed','dead',0,3,'2027-01-04 18:41:43.167881','1970-01-01 00:00:00.000000','2027-01-04 18:41:43.167881','2027-01-04 18:41:43.645436',NULL,'bob','{}',NULL,'2027-01-04T18:41:43Z attempt 1: no reason given\n2027-01-04T18:41:43Z attempt 2: no reason given\n2027-01-04T18:41:43Z attempt 3: no reason given\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (3,'letters','pending','failed',0,1,'2027-01-05 18:41:43.671178','1970-01-01 00:00:00.000000','2027-01-04 18:41:43.285819',NULL,NULL,'eve','{}','exit code 1','2027-01-04T18:41:43Z attempt 1: exit code 1\n',NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (4,'letters','running','leased',0,1,'2027-01-04 18:41:43.952694','2027-02-03 18:41:45.004859','2027-01-04 18:41:43.952694',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-02-03 18:41:45.004859');
INSERT INTO `inbox_jobs` VALUES (5,'letters','running','expired',0,1,'2027-01-04 18:41:44.184026','2027-01-04 18:41:55.019302','2027-01-04 18:41:44.184026',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'2027-01-04 18:41:55.019302');
INSERT INTO `inbox_jobs` VALUES (6,'letters','pending','unique',0,0,'2027-02-03 18:41:44.429743','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.429743',NULL,'weekly',NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,'weekly',NULL);
INSERT INTO `inbox_jobs` VALUES (7,'letters','discarded','cancelled',0,1,'2027-01-04 18:41:44.498238','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.498238','2027-01-04 18:41:44.606703',NULL,NULL,'{}','cancelled','2027-01-04T18:41:44Z attempt 1: cancelled\n',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (8,'letters','pending','behind',0,0,'2027-01-04 18:41:44.706516','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.706516',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (9,'letters','pending','ready \'\\\né',-1,0,'2027-01-04 18:41:44.813889','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.813889',NULL,NULL,'Zoë','{\"note\":\"it\'s \\\"é\\\"\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (10,'orders','pending','waiting',-1,0,'2027-02-03 18:41:45.165079','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.912748',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'f9a30790829d0413f5a47464c8d28f51',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (11,'orders','pending','early',-1,0,'2027-01-05 18:41:45.200832','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.912748',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'df9641943db24d75918414d371cf0051',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (12,'orders','pending','parent',-1,0,'2037-01-01 18:41:45.213765','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.912748',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'cf3155715fe310aca7297b62d6ff8e4f',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (13,'orders','pending','overdue',-1,0,'2027-01-05 18:41:45.224285','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.912748',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'d4eb724be2fa0170b10d632fb1d18ab8',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (14,'orders','pending','failed',0,1,'2027-01-05 16:38:17.389731','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.912748',NULL,NULL,NULL,'{}','step \"ship\" threw: 59de961701054eb8ea9f2991324601d7-46f06218e29ed3df','2027-01-04T18:41:45Z attempt 1: step \"ship\" threw: 59de961701054eb8ea9f2991324601d7-46f06218e29ed3df\n',NULL,NULL,'59de961701054eb8ea9f2991324601d7',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (15,'orders','pending','asleep',-1,0,'2027-02-03 18:41:45.237888','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.912748',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'d425761e83d17618e1f4ad691650a45f',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (16,'orders','done','finished',0,1,'2027-01-04 18:41:44.912748','1970-01-01 00:00:00.000000','2027-01-04 18:41:44.912748','2027-01-04 18:41:45.286900',NULL,NULL,'{}',NULL,NULL,'Zoë\'s finished',NULL,'2e1c08a42b982687271d45393e0185c5',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (17,'labels','done','done',0,1,'2027-01-04 18:41:45.205817','1970-01-01 00:00:00.000000','2027-01-04 18:41:45.205817','2027-01-04 18:41:45.732845',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'1f56af94f421827cf01c8f2ddf89ddca:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (18,'labels','discarded','dropped',0,1,'2027-01-04 18:41:45.205817','1970-01-01 00:00:00.000000','2027-01-04 18:41:45.205817','2027-01-04 18:41:45.748824',NULL,NULL,'{}',NULL,'2027-01-04T18:41:45Z attempt 1: no reason given\n',NULL,NULL,NULL,'1f56af94f421827cf01c8f2ddf89ddca:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (19,'labels','pending','snooze 1d',0,0,'2027-01-05 18:41:45.774510','1970-01-01 00:00:00.000000','2027-01-04 18:41:45.205817',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'1f56af94f421827cf01c8f2ddf89ddca:2',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (20,'labels','pending','snooze 30d',0,0,'2027-02-03 18:41:45.835258','1970-01-01 00:00:00.000000','2027-01-04 18:41:45.205817',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'1f56af94f421827cf01c8f2ddf89ddca:3',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (21,'books','pending','Hamlet',0,0,'2037-01-01 18:41:45.532074','1970-01-01 00:00:00.000000','2027-01-04 18:41:45.532074',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'63963a3dbf77d1cbaba00f06b6c488ec',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (22,'labels','done','done',0,1,'2027-01-04 18:41:45.532074','1970-01-01 00:00:00.000000','2027-01-04 18:41:45.532074','2027-01-04 18:41:45.877841',NULL,NULL,'{}',NULL,NULL,'<done>',NULL,NULL,'18b9e54192ef61a92270fca810a3120d:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (23,'labels','pending','snooze 1d',0,0,'2027-01-05 18:41:45.911870','1970-01-01 00:00:00.000000','2027-01-04 18:41:45.532074',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'18b9e54192ef61a92270fca810a3120d:1',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (24,'payments','pending','payment-1',0,0,'2027-01-04 18:41:46.424489','1970-01-01 00:00:00.000000','2027-01-04 18:41:46.424489',NULL,NULL,NULL,'{\"x-message-id\":\"payment-1\",\"x-message-topic\":\"payments\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (25,'sagas','pending','declined',-1,0,'2027-01-05 18:41:47.386195','1970-01-01 00:00:00.000000','2027-01-04 18:41:46.514919',NULL,'declined',NULL,'{}',NULL,NULL,NULL,NULL,'073fecc61aa8e35fd1c63a35d5629882',NULL,'declined',NULL);
INSERT INTO `inbox_jobs` VALUES (26,'sagas','pending','retrying',0,0,'2027-01-05 18:28:24.012249','1970-01-01 00:00:00.000000','2027-01-04 18:41:46.603535',NULL,'retrying',NULL,'{}',NULL,NULL,NULL,NULL,'c3c150c78c2062fa289641b6c47c3196',NULL,'retrying',NULL);
INSERT INTO `inbox_jobs` VALUES (27,'sagas','pending','racing',-1,0,'2037-01-01 18:41:47.368456','1970-01-01 00:00:00.000000','2027-01-04 18:41:46.664783',NULL,'racing',NULL,'{}',NULL,NULL,NULL,NULL,'ebc375d379616390513296c5920c4cfb',NULL,'racing',NULL);
INSERT INTO `inbox_jobs` VALUES (28,'sagas','pending','raced',-1,0,'2027-01-05 18:41:47.398435','1970-01-01 00:00:00.000000','2027-01-04 18:41:46.726745',NULL,'raced',NULL,'{}',NULL,NULL,NULL,NULL,'04847f2fa1a70971b09a101673ec2f6e',NULL,'raced',NULL);
INSERT INTO `inbox_jobs` VALUES (29,'sagas','pending','cancelled',-1,0,'2027-01-04 18:41:57.358118','1970-01-01 00:00:00.000000','2027-01-04 18:41:46.814638',NULL,'cancelled',NULL,'{}',NULL,NULL,NULL,NULL,'bd78abb8be9753bf72a021b9b4554bf1',NULL,'cancelled',NULL);
INSERT INTO `inbox_jobs` VALUES (30,'sagas','pending','impatient',-1,0,'2027-01-05 18:41:47.678247','1970-01-01 00:00:00.000000','2027-01-04 18:41:46.891525',NULL,'impatient',NULL,'{}',NULL,NULL,NULL,NULL,'63aa26d0f86ea42b8f990b2b3858b96a',NULL,'impatient',NULL);
INSERT INTO `inbox_jobs` VALUES (31,'couriers','pending','impatient',0,0,'2027-01-04 18:41:47.401184','1970-01-01 00:00:00.000000','2027-01-04 18:41:47.401184',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,'edbeed3d2286d30c263a416bac555616:0',NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (32,'carts','pending','ada, lamp',-1,0,'2027-01-05 18:41:48.581355','1970-01-01 00:00:00.000000','2027-01-04 18:41:48.192664',NULL,'ada',NULL,'{}',NULL,NULL,NULL,NULL,'91021fd8779085bd295fc3c4a10d45a8',NULL,'ada',NULL);
INSERT INTO `inbox_jobs` VALUES (33,'carts','pending','bob, lamp',-1,0,'2037-01-01 18:41:48.594820','1970-01-01 00:00:00.000000','2027-01-04 18:41:48.249633',NULL,'bob',NULL,'{}',NULL,NULL,NULL,NULL,'358e388b0bff1b2abb2da019f8600cf0',NULL,'bob',NULL);
INSERT INTO `inbox_jobs` VALUES (34,'carts','failed','sam',-1,1,'2027-01-04 18:41:48.367991','1970-01-01 00:00:00.000000','2027-01-04 18:41:48.367991','2027-01-04 18:41:48.597988','sam',NULL,'{}','the value of message \"next\" does not decode: [json.exception.type_error.302] type must be string, but is number','2027-01-04T18:41:48Z attempt 1: the value of message \"next\" does not decode: [json.exception.type_error.302] type must be string, but is number\n',NULL,NULL,'1944966292f8ccfc172fea408ca7b3c7',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (35,'carts','pending','eve',0,0,'2027-01-04 18:41:48.986529','1970-01-01 00:00:00.000000','2027-01-04 18:41:48.986529',NULL,'eve',NULL,'{}',NULL,NULL,NULL,NULL,'7f098925e729292f42d7a71f21f72871',NULL,'eve',NULL);
INSERT INTO `inbox_jobs` VALUES (36,'wallets','pending','{\"items\":\"+Zoë\'s coin\"}',-1,0,'2037-01-01 18:41:50.502443','1970-01-01 00:00:00.000000','2027-01-04 18:41:49.236177',NULL,'wallets/ada',NULL,'{}',NULL,NULL,NULL,NULL,'1d0f7e78d18e520b5f5d5d1137c7b741',NULL,'wallets/ada',NULL);
INSERT INTO `inbox_jobs` VALUES (37,'wallets','pending','{\"items\":\"+coin\"}',-1,0,'2027-01-04 18:41:50.778087','1970-01-01 00:00:00.000000','2027-01-04 18:41:49.682667',NULL,'wallets/bob',NULL,'{}',NULL,NULL,NULL,NULL,'62ea30b162b8746cb70b3241b1ff6c2b',NULL,'wallets/bob',NULL);
INSERT INTO `inbox_jobs` VALUES (38,'wallets','pending','{\"items\":\"\"}',-1,0,'2037-01-01 18:41:50.580972','1970-01-01 00:00:00.000000','2027-01-04 18:41:49.794111',NULL,'wallets/tim',NULL,'{}',NULL,NULL,NULL,NULL,'da7c8e0f8ff45c93e478a017265942d8',NULL,'wallets/tim',NULL);
INSERT INTO `inbox_jobs` VALUES (39,'vaults','pending','{}',0,0,'2027-01-04 18:41:50.035206','1970-01-01 00:00:00.000000','2027-01-04 18:41:50.035206',NULL,'vaults/sam',NULL,'{}',NULL,NULL,NULL,NULL,'dd0ad6ef60dc164ed249bc71737b6311',NULL,'vaults/sam',NULL);
INSERT INTO `inbox_jobs` VALUES (40,'wallets','pending','{\"items\":\"\"}',-1,0,'2037-01-01 18:41:50.599490','1970-01-01 00:00:00.000000','2027-01-04 18:41:50.095403',NULL,'wallets/sam',NULL,'{}',NULL,NULL,NULL,NULL,'1f705e049cc207f00eacbb0ad46ecbfa',NULL,'wallets/sam',NULL);
INSERT INTO `inbox_jobs` VALUES (41,'inbox.signals','pending','{\"id\":\"38\",\"queue\":\"wallets\",\"topic\":\"call\",\"value\":{\"add\":{\"item\":\"timer 1\"},\"inbox.from\":\"timer of 38\"}}',0,0,'2027-01-05 18:41:50.580972','1970-01-01 00:00:00.000000','2027-01-04 18:41:50.580972',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (42,'inbox.signals','pending','{\"id\":\"38\",\"queue\":\"wallets\",\"topic\":\"call\",\"value\":{\"add\":{\"item\":\"timer 30\"},\"inbox.from\":\"timer of 38\"}}',0,0,'2027-02-03 18:41:50.580972','1970-01-01 00:00:00.000000','2027-01-04 18:41:50.580972',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (43,'wallets','pending','{}',0,0,'2027-01-04 18:41:51.237738','1970-01-01 00:00:00.000000','2027-01-04 18:41:51.237738',NULL,'wallets/eve',NULL,'{}',NULL,NULL,NULL,NULL,'e31ae626c574fb8beb52d8376af52fa7',NULL,'wallets/eve',NULL);
INSERT INTO `inbox_jobs` VALUES (44,'metered','done','counted',0,1,'2027-01-04 18:41:51.584131','1970-01-01 00:00:00.000000','2027-01-04 18:41:51.584131','2027-01-04 18:41:51.754053',NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (45,'metered','pending','limited',0,0,'2027-01-04 18:41:52.035754','1970-01-01 00:00:00.000000','2027-01-04 18:41:52.035754',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (46,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-05 18:41:54.604682','1970-01-01 00:00:00.000000','2027-01-04 18:41:52.100878',NULL,'desks/timers',NULL,'{}',NULL,NULL,NULL,NULL,'fc94cc20c82494a72a3981fa63094fdc',NULL,'desks/timers',NULL);
INSERT INTO `inbox_jobs` VALUES (47,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-05 18:41:54.717584','1970-01-01 00:00:00.000000','2027-01-04 18:41:52.706599',NULL,'desks/daily',NULL,'{}',NULL,NULL,NULL,NULL,'8072443bf5f6e98086b86ca8af173875',NULL,'desks/daily',NULL);
INSERT INTO `inbox_jobs` VALUES (48,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-04 18:41:56.156442','1970-01-01 00:00:00.000000','2027-01-04 18:41:52.836172',NULL,'desks/fast',NULL,'{}',NULL,NULL,NULL,NULL,'75c660360c5f0b7b9fefcc39ade36b15',NULL,'desks/fast',NULL);
INSERT INTO `inbox_jobs` VALUES (49,'annexes','pending','{}',0,0,'2027-01-04 18:41:52.977003','1970-01-01 00:00:00.000000','2027-01-04 18:41:52.977003',NULL,'annexes/ada',NULL,'{}',NULL,NULL,NULL,NULL,'b844e6f1419970daa9cb13545974bb01',NULL,'annexes/ada',NULL);
INSERT INTO `inbox_jobs` VALUES (50,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-03 18:41:54.818586','1970-01-01 00:00:00.000000','2027-01-04 18:41:53.114647',NULL,'desks/open',NULL,'{}',NULL,NULL,NULL,NULL,'63a9f94793eb6c5c5751a76da9cc36f4',NULL,'desks/open',NULL);
INSERT INTO `inbox_jobs` VALUES (51,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-05 18:41:54.956818','1970-01-01 00:00:00.000000','2027-01-04 18:41:53.217784',NULL,'desks/overdue',NULL,'{}',NULL,NULL,NULL,NULL,'3ea76f84e09a2612315a47a26875e845',NULL,'desks/overdue',NULL);
INSERT INTO `inbox_jobs` VALUES (52,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-03 18:41:54.959328','1970-01-01 00:00:00.000000','2027-01-04 18:41:53.306231',NULL,'desks/expiring',NULL,'{}',NULL,NULL,NULL,NULL,'283c364a1facba4af07ac024aec4f382',NULL,'desks/expiring',NULL);
INSERT INTO `inbox_jobs` VALUES (53,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-03 18:41:55.001254','1970-01-01 00:00:00.000000','2027-01-04 18:41:53.415598',NULL,'desks/unread',NULL,'{}',NULL,NULL,NULL,NULL,'447e13b61f86301de5e9ad69b9bd3fb6',NULL,'desks/unread',NULL);
INSERT INTO `inbox_jobs` VALUES (54,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-03 18:41:55.022245','1970-01-01 00:00:00.000000','2027-01-04 18:41:53.541912',NULL,'desks/job',NULL,'{}',NULL,NULL,NULL,NULL,'1ddb0563c5b20162385ce4b6d40abfe1',NULL,'desks/job',NULL);
INSERT INTO `inbox_jobs` VALUES (55,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-05 18:41:55.025083','1970-01-01 00:00:00.000000','2027-01-04 18:41:53.650120',NULL,'desks/late',NULL,'{}',NULL,NULL,NULL,NULL,'accb9f4bf59c977e5f79da464e901a93',NULL,'desks/late',NULL);
INSERT INTO `inbox_jobs` VALUES (56,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-02-03 18:41:55.040377','1970-01-01 00:00:00.000000','2027-01-04 18:41:53.751695',NULL,'desks/finished',NULL,'{}',NULL,NULL,NULL,NULL,'43bb0ffabd6634bd8468bc69c3f9fc3b',NULL,'desks/finished',NULL);
INSERT INTO `inbox_jobs` VALUES (57,'visits','pending','holder',-1,0,'2027-02-03 18:41:54.660848','1970-01-01 00:00:00.000000','2027-01-04 18:41:53.893873',NULL,NULL,NULL,'{}',NULL,NULL,NULL,NULL,'4e2ae89213f7271419c8e5719bb3ee12',NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (58,'desks','pending','{\"log\":\"+hold+hold+hold+hold+hold\",\"promises\":[{\"id\":\"1abe8792-1\"},{\"id\":\"1abe8792-2\"},{\"id\":\"1abe8792-3\"},{\"id\":\"1abe8792-4\"},{\"id\":\"1abe8792-5\"}]}',-1,0,'2027-01-05 18:41:55.109743','1970-01-01 00:00:00.000000','2027-01-04 18:41:53.974894',NULL,'desks/holder',NULL,'{}',NULL,NULL,NULL,NULL,'1abe8792754c3aa03e7cb7054d3b3b0b',NULL,'desks/holder',NULL);
INSERT INTO `inbox_jobs` VALUES (59,'desks','pending','{\"log\":\"\",\"promises\":[]}',-1,0,'2027-01-05 18:41:55.062699','1970-01-01 00:00:00.000000','2027-01-04 18:41:54.078083',NULL,'desks/agent',NULL,'{}',NULL,NULL,NULL,NULL,'0de9cfa688f940b9f5ee031fb935e54e',NULL,'desks/agent',NULL);
INSERT INTO `inbox_jobs` VALUES (60,'ledgers','pending','{\"log\":\"+stored\",\"promises\":[]}',-1,0,'2037-01-01 18:41:54.606482','1970-01-01 00:00:00.000000','2027-01-04 18:41:54.150346',NULL,'ledgers/ada',NULL,'{\"inbox-state-version\":\"2\"}',NULL,NULL,NULL,NULL,'ad7b73b860dcf2952045b6305553940a',NULL,'ledgers/ada',NULL);
INSERT INTO `inbox_jobs` VALUES (61,'ledgers','pending','{\"log\":\"+stored\",\"promises\":[]}',-1,0,'2027-01-04 18:42:00.907525','1970-01-01 00:00:00.000000','2027-01-04 18:41:54.237550',NULL,'ledgers/bob',NULL,'{\"inbox-state-version\":\"2\"}','waits for other code since 2027-01-04T18:41:55.000000Z: its state has version 2, and the process that tried has 1; tried by #7c316cf9',NULL,NULL,NULL,'60a23f2b854dc9f794e8cd4189f15a6e',NULL,'ledgers/bob',NULL);
INSERT INTO `inbox_jobs` VALUES (62,'quotes','pending','job',0,0,'2027-01-04 18:41:55.025275','1970-01-01 00:00:00.000000','2027-01-04 18:41:55.025275',NULL,NULL,NULL,'{\"inbox-reply-to\":\"{\\\"call\\\":\\\"1ddb0563-1\\\",\\\"id\\\":\\\"54\\\",\\\"key\\\":\\\"desks/job\\\",\\\"queue\\\":\\\"desks\\\",\\\"table\\\":\\\"inbox_jobs\\\"}\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (63,'quotes','pending','late',0,0,'2027-01-04 18:41:55.025275','1970-01-01 00:00:00.000000','2027-01-04 18:41:55.025275',NULL,NULL,NULL,'{\"inbox-reply-to\":\"{\\\"call\\\":\\\"accb9f4b-1\\\",\\\"id\\\":\\\"55\\\",\\\"key\\\":\\\"desks/late\\\",\\\"queue\\\":\\\"desks\\\",\\\"table\\\":\\\"inbox_jobs\\\"}\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (64,'quotes','done','finished',0,1,'2027-01-04 18:41:55.040596','1970-01-01 00:00:00.000000','2027-01-04 18:41:55.040596','2027-01-04 18:41:56.346233',NULL,NULL,'{\"inbox-reply-to\":\"{\\\"call\\\":\\\"43bb0ffa-1\\\",\\\"id\\\":\\\"56\\\",\\\"key\\\":\\\"desks/finished\\\",\\\"queue\\\":\\\"desks\\\",\\\"table\\\":\\\"inbox_jobs\\\"}\"}',NULL,NULL,'<finished>',NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (65,'inbox.signals','done','{\"key\":\"desks/holder\",\"queue\":\"desks\",\"start\":\"{}\",\"topic\":\"call\",\"value\":{\"hold\":{\"longest_days\":1},\"inbox.from\":{\"call\":\"283c364a-1\",\"id\":\"52\",\"key\":\"desks/expiring\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}}}',0,1,'2027-01-04 18:41:54.963019','1970-01-01 00:00:00.000000','2027-01-04 18:41:54.963019','2027-01-04 18:41:55.089744','inbox.to:d302b958378aa920:1799088114963019ed01b77f3878','52>desks/holder','{}',NULL,NULL,'delivered',NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (66,'quotes','pending','delegated',0,0,'2027-01-04 18:41:55.062943','1970-01-01 00:00:00.000000','2027-01-04 18:41:55.062943',NULL,NULL,NULL,'{\"inbox-reply-to\":\"{\\\"call\\\":\\\"0de9cfa6-2\\\",\\\"id\\\":\\\"59\\\",\\\"key\\\":\\\"desks/agent\\\",\\\"queue\\\":\\\"desks\\\",\\\"table\\\":\\\"inbox_jobs\\\"}\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (67,'inbox.signals','pending','{\"id\":\"56\",\"queue\":\"desks\",\"topic\":\"call\",\"value\":{\"inbox.reply\":{\"call\":\"43bb0ffa-1\",\"text\":\"<finished>\"}}}',0,0,'2027-01-04 18:41:56.346233','1970-01-01 00:00:00.000000','2027-01-04 18:41:56.346233',NULL,'inbox.to:4ca3b0d541e493ac:17990881163462336de18198ba92','64>desks/finished','{}',NULL,NULL,NULL,NULL,NULL,NULL,'inbox.to:4ca3b0d541e493ac:17990881163462336de18198ba92','1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (68,'desks','pending','{}',0,0,'2027-01-04 18:41:56.603048','1970-01-01 00:00:00.000000','2027-01-04 18:41:56.603048',NULL,'desks/reader',NULL,'{\"traceparent\":\"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01\",\"tracestate\":\"shop=north\"}',NULL,NULL,NULL,NULL,'ba5c31aaf3b012c7eb416b4c91e1e60b',NULL,'desks/reader',NULL);
INSERT INTO `inbox_jobs` VALUES (69,'notices','done','queued',0,1,'2027-01-04 18:41:56.780401','1970-01-01 00:00:00.000000','2027-01-04 18:41:56.780401','2027-01-04 18:41:56.822359',NULL,NULL,'{\"traceparent\":\"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01\",\"tracestate\":\"shop=north\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (70,'inbox.signals','pending','{\"key\":\"desks/reader\",\"queue\":\"desks\",\"start\":\"{}\",\"topic\":\"call\",\"value\":{\"note\":{\"text\":\"queued\"}}}',0,0,'2027-01-04 18:41:56.822359','1970-01-01 00:00:00.000000','2027-01-04 18:41:56.822359',NULL,NULL,'desks/reader','{\"traceparent\":\"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01\",\"tracestate\":\"shop=north\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (71,'charges','done','key',0,1,'2027-01-04 18:41:56.853264','1970-01-01 00:00:00.000000','1999-12-31 23:59:58.125000','2027-01-04 18:41:56.974652',NULL,NULL,'{}',NULL,NULL,'job_charges_71_946684798125000',NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (72,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"bob\", \"value\": \"desk\"}',0,0,'2027-01-04 18:41:57.413488','1970-01-01 00:00:00.000000','2027-01-04 18:41:57.413488',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (73,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"bob\", \"value\": \"lamp\", \"message_key\": \"first\"}',0,0,'2027-01-04 18:41:57.443189','1970-01-01 00:00:00.000000','2027-01-04 18:41:57.443189',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (74,'inbox.signals','pending','{\"queue\": \"carts\", \"topic\": \"items\", \"key\": \"joe\", \"value\": \"rug\", \"start\": \"joe\"}',0,0,'2027-01-04 18:41:57.474469','1970-01-01 00:00:00.000000','2027-01-04 18:41:57.474469',NULL,NULL,'joe','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (75,'inbox.signals','pending','{\"queue\": \"sagas\", \"key\": \"racing\", \"signal\": \"yes\", \"value\": \"eve\"}',0,0,'2027-01-04 18:41:57.504546','1970-01-01 00:00:00.000000','2027-01-04 18:41:57.504546',NULL,NULL,'racing','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (76,'previews','pending','second',0,0,'2027-01-05 18:41:58.039779','1970-01-01 00:00:00.000000','2027-01-04 18:41:57.641119',NULL,'due',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'due',NULL);
INSERT INTO `inbox_jobs` VALUES (77,'previews','pending','second',0,0,'2027-02-03 18:41:58.171586','1970-01-01 00:00:00.000000','2027-01-04 18:41:57.781648',NULL,'debounced',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'debounced',NULL);
INSERT INTO `inbox_jobs` VALUES (78,'previews','pending','second',0,0,'2027-01-05 18:41:57.919744','1970-01-01 00:00:00.000000','2027-01-04 18:41:57.919744',NULL,'throttled',NULL,'{}',NULL,'',NULL,NULL,NULL,NULL,'throttled',NULL);
INSERT INTO `inbox_jobs` VALUES (79,'codes','pending','stale',0,0,'2027-01-04 18:41:58.414272','1970-01-01 00:00:00.000000','2027-01-04 18:41:58.414272',NULL,NULL,NULL,'{\"inbox-expires\":\"2027-01-05T18:41:58.414272Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (80,'codes','pending','fresh',0,0,'2027-01-04 18:41:58.524357','1970-01-01 00:00:00.000000','2027-01-04 18:41:58.524357',NULL,NULL,NULL,'{\"inbox-expires\":\"2027-02-03T18:41:58.524357Z\"}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `inbox_jobs` VALUES (81,'tenants','pending','ada',0,0,'2027-01-04 18:41:58.604372','1970-01-01 00:00:00.000000','2027-01-04 18:41:58.604372',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (82,'tenants','pending','ada',0,0,'2027-01-04 18:41:58.711356','1970-01-01 00:00:00.000000','2027-01-04 18:41:58.711356',NULL,NULL,'ada','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
INSERT INTO `inbox_jobs` VALUES (83,'tenants','pending','bob',0,0,'2027-01-04 18:41:58.766879','1970-01-01 00:00:00.000000','2027-01-04 18:41:58.766879',NULL,NULL,'bob','{}',NULL,NULL,NULL,NULL,NULL,NULL,NULL,'1970-01-01 00:00:00.000000');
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
INSERT INTO `inbox_messages` VALUES ('0de9cfa688f940b9f5ee031fb935e54e','',1,'delegated','open',NULL);
INSERT INTO `inbox_messages` VALUES ('1944966292f8ccfc172fea408ca7b3c7','items',2,NULL,'\"vase\"','unused');
INSERT INTO `inbox_messages` VALUES ('1abe8792754c3aa03e7cb7054d3b3b0b','',1,'held','open',NULL);
INSERT INTO `inbox_messages` VALUES ('358e388b0bff1b2abb2da019f8600cf0','',1,'first',NULL,NULL);
INSERT INTO `inbox_messages` VALUES ('60a23f2b854dc9f794e8cd4189f15a6e','call',2,NULL,'{\"inbox.from\":\"sent 1799088115533582\",\"note\": {\"text\": \"waiting\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('62ea30b162b8746cb70b3241b1ff6c2b','call',2,'unread','{\"inbox.from\":\"sent 1799088110778087\",\"add\": {\"item\": \"first\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('62ea30b162b8746cb70b3241b1ff6c2b','call',4,NULL,'{\"inbox.from\":\"sent 1799088111012655\",\"add\": {\"item\": \"last\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('7f098925e729292f42d7a71f21f72871','items',1,NULL,'\"end\"','eve');
INSERT INTO `inbox_messages` VALUES ('7f098925e729292f42d7a71f21f72871','items',2,NULL,'\"shelf\"','successor');
INSERT INTO `inbox_messages` VALUES ('91021fd8779085bd295fc3c4a10d45a8','',1,'first',NULL,NULL);
INSERT INTO `inbox_messages` VALUES ('91021fd8779085bd295fc3c4a10d45a8','items',3,'unread','\"Zo\\u00eb\'s desk\"',NULL);
INSERT INTO `inbox_messages` VALUES ('91021fd8779085bd295fc3c4a10d45a8','items',4,NULL,'\"chair\"',NULL);
INSERT INTO `inbox_messages` VALUES ('aside:b8ebdd1a680faea4','36',1799088110502443,NULL,'{\"add\": {\"item\": \"forged\"}}','{\"key\":\"wallets/ada\",\"reason\":\"its sender may have read this refusal: Zoë refuses it\",\"request_key\":\"refused\",\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:b8ebdd1a680faea4','36',1799088110502444,NULL,'{\"add\": {\"item\": \"fragile\"}}','{\"key\":\"wallets/ada\",\"reason\":\"it broke\",\"request_key\":\"thrown\",\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('aside:b8ebdd1a680faea4','37',1799088111466986,NULL,'{\"add\": {\"item\": \"postponed\"}}','{\"key\":\"wallets/bob\",\"reason\":\"set aside by an operator\",\"topic\":\"call\"}');
INSERT INTO `inbox_messages` VALUES ('b844e6f1419970daa9cb13545974bb01','call',1,NULL,'{\"inbox.from\":\"sent 1799088112977003\",\"note\": {\"text\": \"first\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('b844e6f1419970daa9cb13545974bb01','call',2,NULL,'{\"inbox.from\":\"sent 1799088115001689\",\"inbox.from\":{\"call\":\"447e13b6-1\",\"id\":\"53\",\"key\":\"desks/unread\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"},\"note\":{\"text\":\"unread\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('ba5c31aaf3b012c7eb416b4c91e1e60b','call',1,NULL,'{\"inbox.from\":\"sent 1799088116603048\",\"note\": {\"text\": \"first\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('ba5c31aaf3b012c7eb416b4c91e1e60b','call',2,NULL,'{\"inbox.from\":\"sent 1799088116685710\",\"note\": {\"text\": \"second\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('ba5c31aaf3b012c7eb416b4c91e1e60b','call',3,NULL,'{\"inbox.from\":\"sent 1799088116772477 00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01 shop=north\",\"note\":{\"text\":\"traced\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('dd0ad6ef60dc164ed249bc71737b6311','call',1,NULL,'{\"inbox.from\":\"sent 1799088110035206\",\"add\": {\"item\": \"key\"}}','{}');
INSERT INTO `inbox_messages` VALUES ('dd0ad6ef60dc164ed249bc71737b6311','call',2,NULL,'{\"inbox.from\":\"sent 1799088110599490\",\"add\":{\"item\":\"gold\"},\"inbox.from\":[\"inbox_jobs\",\"wallets\",\"40\"]}','{}');
INSERT INTO `inbox_messages` VALUES ('dd0ad6ef60dc164ed249bc71737b6311','call',3,NULL,'{\"inbox.from\":\"sent 1799088110599490\",\"add\":{\"item\":\"forged\"},\"inbox.from\":[\"inbox_jobs\",\"wallets\",\"40\"]}','{}');
INSERT INTO `inbox_messages` VALUES ('e31ae626c574fb8beb52d8376af52fa7','call',1,NULL,'{\"inbox.from\":\"sent 1799088111237738\",\"add\": {\"item\": \"coin\"}}','{}');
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
INSERT INTO `inbox_outbox` VALUES (1,'shipments','Zoë','stored id','{\"shop\":\"north\",\"x-message-id\":\"7a8b381f-a1d7-4be6-b48f-46bb015cb927\"}',0,'2027-01-04 18:41:46.151724','1970-01-01 00:00:00.000000','2027-01-04 18:41:46.151724',NULL);
INSERT INTO `inbox_outbox` VALUES (2,'shipments',NULL,'derived id','{}',0,'2027-01-04 18:41:46.197700','1970-01-01 00:00:00.000000','1999-12-31 23:59:58.125000',NULL);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_processes` (
  `id` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin NOT NULL,
  `seen_at` bigint(20) NOT NULL,
  `status` mediumtext NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_processes` VALUES ('d4f018f47af214e9ce46d4896ba8712a',1799088118917526,'{\"host\":\"host\",\"pid\":3996,\"queues\":[{\"capacity\":{\"jobs\":1,\"limited_keys\":0,\"most_a_minute\":0,\"most_at_once\":0,\"ordered\":false,\"saturated\":false},\"group\":\"backups\",\"nodes\":[],\"table\":\"inbox_jobs\"}],\"schedules\":[\"nightly\"],\"started_at\":1799088118914176,\"version\":\"0.4.0\"}');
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
INSERT INTO `inbox_rates` VALUES (1485266625306384971,8127740913592470917,0,1799088172230571,1799088175667787,'1799088172230571');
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
INSERT INTO `inbox_replies` VALUES ('paid',0x77616C6C6574732F616461,'inbox_jobs','\"+Zoë\'s coin\"',NULL,NULL,1799174510502443,-2404907665355549266);
INSERT INTO `inbox_replies` VALUES ('refused',0x77616C6C6574732F616461,'inbox_jobs',NULL,'Zoë refuses it','constraint',1799174510502443,-2404907665355549267);
INSERT INTO `inbox_replies` VALUES ('thrown',0x77616C6C6574732F616461,'inbox_jobs',NULL,'the message was set aside: it broke','handler_failed',1799174510502443,-2404907665355549268);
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
INSERT INTO `inbox_steps` VALUES ('04847f2fa1a70971b09a101673ec2f6e','any','decision','done',2,'\"no\"',1799088107357121,NULL,1799088107373905);
INSERT INTO `inbox_steps` VALUES ('04847f2fa1a70971b09a101673ec2f6e','cancel','cancel','done',0,NULL,1799088107286184,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('04847f2fa1a70971b09a101673ec2f6e','signal','no','done',0,'\"ada\"',1799088106951346,NULL,1799088106951346);
INSERT INTO `inbox_steps` VALUES ('04847f2fa1a70971b09a101673ec2f6e','signal','yes','done',0,'\"bob\"',1799088108109636,NULL,1799088108109636);
INSERT INTO `inbox_steps` VALUES ('04847f2fa1a70971b09a101673ec2f6e','sleep','cool off','waiting',4,NULL,1799088107398229,1799174507398229,NULL);
INSERT INTO `inbox_steps` VALUES ('04847f2fa1a70971b09a101673ec2f6e','step','reserve','done',1,'null',1799088107293644,NULL,1799088107293655);
INSERT INTO `inbox_steps` VALUES ('073fecc61aa8e35fd1c63a35d5629882','cancel','cancel','done',0,NULL,1799088107255584,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('073fecc61aa8e35fd1c63a35d5629882','sleep','cool off','waiting',3,NULL,1799088107351377,1799174507351377,NULL);
INSERT INTO `inbox_steps` VALUES ('073fecc61aa8e35fd1c63a35d5629882','step','pay','failed',2,'{\"code\":42,\"error\":\"Zoë\'s card\",\"tries\":1}',1799088107293502,NULL,1799088107293545);
INSERT INTO `inbox_steps` VALUES ('073fecc61aa8e35fd1c63a35d5629882','step','reserve','done',1,'null',1799088107273845,NULL,1799088107273930);
INSERT INTO `inbox_steps` VALUES ('0de9cfa688f940b9f5ee031fb935e54e','mailbox','mailbox','done',1,'call',1799088114078083,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('0de9cfa688f940b9f5ee031fb935e54e','message','next','waiting',1,'[\"call\",1,true]',1799088115062943,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('0de9cfa688f940b9f5ee031fb935e54e','restart','restart','done',0,'1',1799088115062943,NULL,1799088115062943);
INSERT INTO `inbox_steps` VALUES ('0de9cfa688f940b9f5ee031fb935e54e','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1801680115059738,\"kind\":\"promise\",\"serial\":1,\"target\":{\"message\":null,\"message_tag\":648485949,\"request_key\":\"delegated\",\"sender\":null}},{\"due\":1799174515059738,\"kind\":\"call\",\"message\":{\"delegated\":{}},\"promise\":1,\"serial\":2}],\"last\":2}',1799088115062943,NULL,1799088115062943);
INSERT INTO `inbox_steps` VALUES ('1944966292f8ccfc172fea408ca7b3c7','mailbox','mailbox','done',2,NULL,1799088108367991,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1944966292f8ccfc172fea408ca7b3c7','message','next','rejected',1,'0',1799088108594198,NULL,1799088108596538);
INSERT INTO `inbox_steps` VALUES ('1abe8792754c3aa03e7cb7054d3b3b0b','mailbox','mailbox','done',5,'call',1799088113974894,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1abe8792754c3aa03e7cb7054d3b3b0b','message','next','waiting',1,'[\"call\",5,true]',1799088115111601,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1abe8792754c3aa03e7cb7054d3b3b0b','restart','restart','done',0,'2',1799088115111601,NULL,1799088115111601);
INSERT INTO `inbox_steps` VALUES ('1abe8792754c3aa03e7cb7054d3b3b0b','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1801680115058945,\"kind\":\"promise\",\"serial\":1,\"target\":{\"message\":null,\"message_tag\":1058341870,\"request_key\":\"held\",\"sender\":null}},{\"due\":1801680115058945,\"kind\":\"promise\",\"serial\":2,\"target\":{\"message\":null,\"message_tag\":1058341870,\"request_key\":\"\",\"sender\":{\"call\":\"inbox.reply:7b6b477c87d56583 from desks/holder\",\"id\":\"57\",\"key\":\"\",\"queue\":\"visits\",\"table\":\"inbox_jobs\"}}},{\"due\":1801680115058945,\"kind\":\"promise\",\"serial\":3,\"target\":{\"message\":null,\"message_tag\":1058341870,\"request_key\":\"\",\"sender\":{\"call\":\"63a9f947-1\",\"id\":\"50\",\"key\":\"desks/open\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}}},{\"due\":1801680115058945,\"kind\":\"promise\",\"serial\":4,\"target\":{\"message\":null,\"message_tag\":1058341870,\"request_key\":\"\",\"sender\":{\"call\":\"3ea76f84-1\",\"id\":\"51\",\"key\":\"desks/overdue\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}}},{\"due\":1799174515108350,\"kind\":\"promise\",\"serial\":5,\"target\":{\"message\":null,\"message_tag\":1058341870,\"request_key\":\"\",\"sender\":{\"call\":\"283c364a-1\",\"id\":\"52\",\"key\":\"desks/expiring\",\"queue\":\"desks\",\"table\":\"inbox_jobs\"}}}],\"last\":5}',1799088115111601,NULL,1799088115111601);
INSERT INTO `inbox_steps` VALUES ('1d0f7e78d18e520b5f5d5d1137c7b741','mailbox','mailbox','done',3,'call',1799088109236177,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1d0f7e78d18e520b5f5d5d1137c7b741','message','next','waiting',1,'[\"call\",3,true]',1799088110502443,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1d0f7e78d18e520b5f5d5d1137c7b741','restart','restart','done',0,'1',1799088110502443,NULL,1799088110502443);
INSERT INTO `inbox_steps` VALUES ('1ddb0563c5b20162385ce4b6d40abfe1','mailbox','mailbox','done',1,'call',1799088113541912,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1ddb0563c5b20162385ce4b6d40abfe1','message','next','waiting',1,'[\"call\",1,true]',1799088115025275,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1ddb0563c5b20162385ce4b6d40abfe1','restart','restart','done',0,'1',1799088115025275,NULL,1799088115025275);
INSERT INTO `inbox_steps` VALUES ('1ddb0563c5b20162385ce4b6d40abfe1','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1801680115011759,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"job\"}},\"serial\":1}],\"last\":1}',1799088115025275,NULL,1799088115025275);
INSERT INTO `inbox_steps` VALUES ('1f705e049cc207f00eacbb0ad46ecbfa','mailbox','mailbox','done',2,'call',1799088110095403,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1f705e049cc207f00eacbb0ad46ecbfa','message','next','waiting',1,'[\"call\",2,true]',1799088110599490,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('1f705e049cc207f00eacbb0ad46ecbfa','restart','restart','done',0,'1',1799088110599490,NULL,1799088110599490);
INSERT INTO `inbox_steps` VALUES ('283c364a1facba4af07ac024aec4f382','mailbox','mailbox','done',1,'call',1799088113306231,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('283c364a1facba4af07ac024aec4f382','message','next','waiting',1,'[\"call\",1,true]',1799088114963019,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('283c364a1facba4af07ac024aec4f382','restart','restart','done',0,'1',1799088114963019,NULL,1799088114963019);
INSERT INTO `inbox_steps` VALUES ('283c364a1facba4af07ac024aec4f382','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1801680114955176,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"expiring\"}},\"serial\":1}],\"last\":1}',1799088114963019,NULL,1799088114963019);
INSERT INTO `inbox_steps` VALUES ('2e1c08a42b982687271d45393e0185c5','step','charge','done',1,'\"Zoë\'s finished\"',1799088105237506,NULL,1799088105237551);
INSERT INTO `inbox_steps` VALUES ('2e1c08a42b982687271d45393e0185c5','step','ship','done',2,'\"2e1c08a42b982687271d45393e0185c5-46f06218e29ed3df\"',1799088105250659,NULL,1799088105250715);
INSERT INTO `inbox_steps` VALUES ('358e388b0bff1b2abb2da019f8600cf0','mailbox','mailbox','done',1,'items',1799088108249633,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('358e388b0bff1b2abb2da019f8600cf0','message','next','waiting',1,'[\"items\",1,false]',1799088108593670,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('358e388b0bff1b2abb2da019f8600cf0','restart','restart','done',0,'1',1799088108593419,NULL,1799088108593419);
INSERT INTO `inbox_steps` VALUES ('3ea76f84e09a2612315a47a26875e845','mailbox','mailbox','done',1,'call',1799088113217784,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('3ea76f84e09a2612315a47a26875e845','message','next','waiting',1,'[\"call\",1,true]',1799088114957835,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('3ea76f84e09a2612315a47a26875e845','restart','restart','done',0,'1',1799088114957835,NULL,1799088114957835);
INSERT INTO `inbox_steps` VALUES ('3ea76f84e09a2612315a47a26875e845','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799174514953831,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"overdue\"}},\"serial\":1}],\"last\":1}',1799088114957835,NULL,1799088114957835);
INSERT INTO `inbox_steps` VALUES ('43bb0ffabd6634bd8468bc69c3f9fc3b','mailbox','mailbox','done',1,'call',1799088113751695,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('43bb0ffabd6634bd8468bc69c3f9fc3b','message','next','waiting',1,'[\"call\",1,true]',1799088115040596,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('43bb0ffabd6634bd8468bc69c3f9fc3b','restart','restart','done',0,'1',1799088115040596,NULL,1799088115040596);
INSERT INTO `inbox_steps` VALUES ('43bb0ffabd6634bd8468bc69c3f9fc3b','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1801680115038452,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"finished\"}},\"serial\":1}],\"last\":1}',1799088115040596,NULL,1799088115040596);
INSERT INTO `inbox_steps` VALUES ('447e13b61f86301de5e9ad69b9bd3fb6','mailbox','mailbox','done',1,'call',1799088113415598,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('447e13b61f86301de5e9ad69b9bd3fb6','message','next','waiting',1,'[\"call\",1,true]',1799088115001689,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('447e13b61f86301de5e9ad69b9bd3fb6','restart','restart','done',0,'1',1799088115001689,NULL,1799088115001689);
INSERT INTO `inbox_steps` VALUES ('447e13b61f86301de5e9ad69b9bd3fb6','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1801680114979388,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"unread\"}},\"serial\":1}],\"last\":1}',1799088115001689,NULL,1799088115001689);
INSERT INTO `inbox_steps` VALUES ('4e2ae89213f7271419c8e5719bb3ee12','signal','inbox.reply:7b6b477c87d56583 from desks/holder','waiting',2,NULL,1799088114659378,1801680114659378,NULL);
INSERT INTO `inbox_steps` VALUES ('4e2ae89213f7271419c8e5719bb3ee12','step','hold','done',1,'\"inbox.reply:7b6b477c87d56583 from desks/holder\"',1799088114581473,NULL,1799088114581897);
INSERT INTO `inbox_steps` VALUES ('59de961701054eb8ea9f2991324601d7','step','charge','done',1,'\"Zoë\'s failed\"',1799088105211003,NULL,1799088105211040);
INSERT INTO `inbox_steps` VALUES ('60a23f2b854dc9f794e8cd4189f15a6e','mailbox','mailbox','done',2,'call',1799088114237550,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('60a23f2b854dc9f794e8cd4189f15a6e','message','next','waiting',1,'[\"call\",1,true]',1799088114717670,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('60a23f2b854dc9f794e8cd4189f15a6e','restart','restart','done',0,'1',1799088114717670,NULL,1799088114717670);
INSERT INTO `inbox_steps` VALUES ('62ea30b162b8746cb70b3241b1ff6c2b','mailbox','mailbox','done',4,NULL,1799088109682667,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('62ea30b162b8746cb70b3241b1ff6c2b','message','next','waiting',1,'[\"call\",1,true]',1799088110580074,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('62ea30b162b8746cb70b3241b1ff6c2b','restart','restart','done',0,'1',1799088110580074,NULL,1799088110580074);
INSERT INTO `inbox_steps` VALUES ('63a9f94793eb6c5c5751a76da9cc36f4','mailbox','mailbox','done',1,'call',1799088113114647,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('63a9f94793eb6c5c5751a76da9cc36f4','message','next','waiting',1,'[\"call\",1,true]',1799088114823825,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('63a9f94793eb6c5c5751a76da9cc36f4','restart','restart','done',0,'1',1799088114823825,NULL,1799088114823825);
INSERT INTO `inbox_steps` VALUES ('63a9f94793eb6c5c5751a76da9cc36f4','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1801680114813445,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"open\"}},\"serial\":1}],\"last\":1}',1799088114823825,NULL,1799088114823825);
INSERT INTO `inbox_steps` VALUES ('63aa26d0f86ea42b8f990b2b3858b96a','cancel','cancel','done',0,NULL,1799088107300348,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('63aa26d0f86ea42b8f990b2b3858b96a','children','courier','timed_out',2,'1: 0',1799088107400105,1799088107401105,1799088107650835);
INSERT INTO `inbox_steps` VALUES ('63aa26d0f86ea42b8f990b2b3858b96a','sleep','cool off','waiting',3,NULL,1799088107677988,1799174507677988,NULL);
INSERT INTO `inbox_steps` VALUES ('63aa26d0f86ea42b8f990b2b3858b96a','step','reserve','done',1,'null',1799088107375488,NULL,1799088107375500);
INSERT INTO `inbox_steps` VALUES ('75c660360c5f0b7b9fefcc39ade36b15','mailbox','mailbox','done',1,'call',1799088112836172,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('75c660360c5f0b7b9fefcc39ade36b15','message','next','waiting',1,'[\"call\",1,true]',1799088116154167,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('75c660360c5f0b7b9fefcc39ade36b15','restart','restart','done',0,'17',1799088116154167,NULL,1799088116154167);
INSERT INTO `inbox_steps` VALUES ('75c660360c5f0b7b9fefcc39ade36b15','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799088116155955,\"kind\":\"timer\",\"message\":{\"tick\":{\"timer\":\"fast\"}},\"name\":\"fast\",\"period\":20000,\"serial\":1,\"tick\":1799088116155955}],\"last\":1}',1799088116154167,NULL,1799088116154167);
INSERT INTO `inbox_steps` VALUES ('7f098925e729292f42d7a71f21f72871','mailbox','mailbox','done',2,NULL,1799088108986529,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('8072443bf5f6e98086b86ca8af173875','mailbox','mailbox','done',1,'call',1799088112706599,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('8072443bf5f6e98086b86ca8af173875','message','next','waiting',1,'[\"call\",1,true]',1799088114717868,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('8072443bf5f6e98086b86ca8af173875','restart','restart','done',0,'1',1799088114717868,NULL,1799088114717868);
INSERT INTO `inbox_steps` VALUES ('8072443bf5f6e98086b86ca8af173875','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799174514715602,\"kind\":\"timer\",\"message\":{\"tick\":{\"timer\":\"daily\"}},\"name\":\"daily\",\"period\":86400000000,\"serial\":1,\"tick\":1799174514715602}],\"last\":1}',1799088114717868,NULL,1799088114717868);
INSERT INTO `inbox_steps` VALUES ('91021fd8779085bd295fc3c4a10d45a8','mailbox','mailbox','done',4,NULL,1799088108192664,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('91021fd8779085bd295fc3c4a10d45a8','message','next','done',1,'\"rare\"',1799088108579973,NULL,1799088108579990);
INSERT INTO `inbox_steps` VALUES ('91021fd8779085bd295fc3c4a10d45a8','restart','restart','done',0,'1',1799088108579950,NULL,1799088108579950);
INSERT INTO `inbox_steps` VALUES ('91021fd8779085bd295fc3c4a10d45a8','step','order','retrying',2,'{\"code\":23,\"error\":\"91021fd8779085bd295fc3c4a10d45a8-6be60d7281a829f7-1\",\"tries\":1}',1799088108579996,1799174508580056,NULL);
INSERT INTO `inbox_steps` VALUES ('accb9f4bf59c977e5f79da464e901a93','mailbox','mailbox','done',1,'call',1799088113650120,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('accb9f4bf59c977e5f79da464e901a93','message','next','waiting',1,'[\"call\",1,true]',1799088115025275,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('accb9f4bf59c977e5f79da464e901a93','restart','restart','done',0,'1',1799088115025275,NULL,1799088115025275);
INSERT INTO `inbox_steps` VALUES ('accb9f4bf59c977e5f79da464e901a93','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799174515014875,\"kind\":\"call\",\"message\":{\"answered\":{\"call\":\"late\"}},\"serial\":1}],\"last\":1}',1799088115025275,NULL,1799088115025275);
INSERT INTO `inbox_steps` VALUES ('ad7b73b860dcf2952045b6305553940a','mailbox','mailbox','done',1,'call',1799088114150346,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ad7b73b860dcf2952045b6305553940a','message','next','waiting',1,'[\"call\",1,true]',1799088114606482,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ad7b73b860dcf2952045b6305553940a','restart','restart','done',0,'1',1799088114606482,NULL,1799088114606482);
INSERT INTO `inbox_steps` VALUES ('b844e6f1419970daa9cb13545974bb01','mailbox','mailbox','done',2,NULL,1799088112977003,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ba5c31aaf3b012c7eb416b4c91e1e60b','mailbox','mailbox','done',3,NULL,1799088116603048,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('bd78abb8be9753bf72a021b9b4554bf1','any','decision','waiting',2,NULL,1799088107398634,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('bd78abb8be9753bf72a021b9b4554bf1','cancel','cancel','cancelled',0,NULL,1799088107300285,NULL,1799088117358118);
INSERT INTO `inbox_steps` VALUES ('bd78abb8be9753bf72a021b9b4554bf1','signal','no','waiting',0,NULL,1799088107398634,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('bd78abb8be9753bf72a021b9b4554bf1','signal','yes','waiting',0,NULL,1799088107398634,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('bd78abb8be9753bf72a021b9b4554bf1','step','reserve','done',1,'null',1799088107373990,NULL,1799088107375431);
INSERT INTO `inbox_steps` VALUES ('c3c150c78c2062fa289641b6c47c3196','cancel','cancel','done',0,NULL,1799088107262126,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('c3c150c78c2062fa289641b6c47c3196','step','pay','retrying',2,'{\"code\":42,\"error\":\"Zoë\'s card\",\"tries\":1}',1799088107304323,1799173704010321,NULL);
INSERT INTO `inbox_steps` VALUES ('c3c150c78c2062fa289641b6c47c3196','step','reserve','done',1,'null',1799088107287916,NULL,1799088107287954);
INSERT INTO `inbox_steps` VALUES ('cf3155715fe310aca7297b62d6ff8e4f','children','labels','waiting',2,'4',1799088105205017,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('cf3155715fe310aca7297b62d6ff8e4f','step','charge','done',1,'\"Zoë\'s parent\"',1799088105201405,NULL,1799088105201440);
INSERT INTO `inbox_steps` VALUES ('d425761e83d17618e1f4ad691650a45f','sleep','rest','waiting',2,NULL,1799088105232706,1801680105232706,NULL);
INSERT INTO `inbox_steps` VALUES ('d425761e83d17618e1f4ad691650a45f','step','charge','done',1,'\"Zoë\'s asleep\"',1799088105215020,NULL,1799088105215053);
INSERT INTO `inbox_steps` VALUES ('d4eb724be2fa0170b10d632fb1d18ab8','signal','approved','waiting',2,NULL,1799088105221068,1799174505221068,NULL);
INSERT INTO `inbox_steps` VALUES ('d4eb724be2fa0170b10d632fb1d18ab8','step','charge','done',1,'\"Zoë\'s overdue\"',1799088105207749,NULL,1799088105207783);
INSERT INTO `inbox_steps` VALUES ('da7c8e0f8ff45c93e478a017265942d8','mailbox','mailbox','done',2,'call',1799088109794111,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('da7c8e0f8ff45c93e478a017265942d8','message','next','waiting',1,'[\"call\",2,true]',1799088110580972,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('da7c8e0f8ff45c93e478a017265942d8','restart','restart','done',0,'1',1799088110580972,NULL,1799088110580972);
INSERT INTO `inbox_steps` VALUES ('dd0ad6ef60dc164ed249bc71737b6311','mailbox','mailbox','done',3,NULL,1799088110035206,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('df9641943db24d75918414d371cf0051','signal','approved','done',0,'\"ada\"',1799088105406416,NULL,1799088105406416);
INSERT INTO `inbox_steps` VALUES ('df9641943db24d75918414d371cf0051','sleep','rest','waiting',2,NULL,1799088105200368,1799174505200368,NULL);
INSERT INTO `inbox_steps` VALUES ('df9641943db24d75918414d371cf0051','step','charge','done',1,'\"Zoë\'s early\"',1799088105197808,NULL,1799088105197853);
INSERT INTO `inbox_steps` VALUES ('e31ae626c574fb8beb52d8376af52fa7','mailbox','mailbox','done',1,NULL,1799088111237738,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ebc375d379616390513296c5920c4cfb','any','decision','waiting',2,NULL,1799088107304547,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ebc375d379616390513296c5920c4cfb','cancel','cancel','done',0,NULL,1799088107268638,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ebc375d379616390513296c5920c4cfb','signal','no','waiting',0,NULL,1799088107304547,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ebc375d379616390513296c5920c4cfb','signal','yes','waiting',0,NULL,1799088107304547,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('ebc375d379616390513296c5920c4cfb','step','reserve','done',1,'null',1799088107288000,NULL,1799088107288007);
INSERT INTO `inbox_steps` VALUES ('f9a30790829d0413f5a47464c8d28f51','signal','approved','waiting',2,NULL,1799088105163717,1801680105163717,NULL);
INSERT INTO `inbox_steps` VALUES ('f9a30790829d0413f5a47464c8d28f51','step','charge','done',1,'\"Zoë\'s waiting\"',1799088105135334,NULL,1799088105135407);
INSERT INTO `inbox_steps` VALUES ('fc94cc20c82494a72a3981fa63094fdc','mailbox','mailbox','done',5,'call',1799088112100878,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('fc94cc20c82494a72a3981fa63094fdc','message','next','waiting',1,'[\"call\",5,true]',1799088114605227,NULL,NULL);
INSERT INTO `inbox_steps` VALUES ('fc94cc20c82494a72a3981fa63094fdc','restart','restart','done',0,'1',1799088114605227,NULL,1799088114605227);
INSERT INTO `inbox_steps` VALUES ('fc94cc20c82494a72a3981fa63094fdc','signal','inbox.timers','done',0,'{\"entries\":[{\"due\":1799174514602354,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"due 1d\"}},\"name\":\"due\",\"serial\":1},{\"due\":1799174514602354,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"overtaken 1d\"}},\"name\":\"overtaken\",\"serial\":2},{\"due\":1801680114602354,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"later 30d\"}},\"name\":\"later\",\"serial\":3},{\"due\":1801680114602354,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"replaced 30d\"}},\"name\":\"replaced\",\"serial\":4},{\"due\":1801680114602354,\"kind\":\"timer\",\"message\":{\"note\":{\"text\":\"cancelled 30d\"}},\"name\":\"cancelled\",\"serial\":5}],\"last\":5}',1799088114605227,NULL,1799088114605227);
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
INSERT INTO `jobs` VALUES (1,'mails','ada',NULL,0,'2027-01-04 18:41:39.313295',2,'1970-01-01 00:00:00.000000','2027-01-04 18:41:39.665861','2027-01-04 18:41:39.313833',NULL,NULL,'{}',0x646F6E65);
INSERT INTO `jobs` VALUES (2,'mails.dead','ada',NULL,0,'2027-01-04 18:41:39.379309',4,'1970-01-01 00:00:00.000000',NULL,'2027-01-04 18:41:39.380165',NULL,'2027-01-04T18:41:39Z attempt 1: no reason given\n2027-01-04T18:41:39Z attempt 2: no reason given\n2027-01-04T18:41:39Z attempt 3: no reason given\n','{}',0x64656164);
INSERT INTO `jobs` VALUES (3,'mails','ada',NULL,0,'2027-02-03 18:41:39.757062',2,'1970-01-01 00:00:00.000000',NULL,'2027-01-04 18:41:39.436985','exit code 1','2027-01-04T18:41:39Z attempt 1: exit code 1\n','{}',0x6661696C6564);
INSERT INTO `jobs` VALUES (4,'mails','ada',NULL,0,'2027-01-04 18:41:39.914310',2,'2027-02-03 18:41:41.008772',NULL,'2027-01-04 18:41:39.914822',NULL,NULL,'{}',0x6C6561736564);
INSERT INTO `jobs` VALUES (5,'mails','ada',NULL,0,'2027-01-04 18:41:40.421666',2,'2027-01-04 18:41:51.035064',NULL,'2027-01-04 18:41:40.424253',NULL,NULL,'{}',0x65787069726564);
INSERT INTO `jobs` VALUES (6,'mails','ada',NULL,0,'2027-02-03 18:41:40.690325',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-04 18:41:40.691575',NULL,NULL,'{}',0x64656C61796564);
INSERT INTO `jobs` VALUES (7,'mails','Zoë',NULL,-1,'2027-01-04 18:41:40.764184',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-04 18:41:40.764845',NULL,NULL,'{\"note\":\"it\'s \\\"é\\\"\"}',0x72656164792000FF275C0AC3A9);
INSERT INTO `jobs` VALUES (8,'mails','ada','weekly',0,'2027-02-03 18:41:41.065299',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-04 18:41:41.066060',NULL,NULL,'{}',0x756E69717565);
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
INSERT INTO `outbox` VALUES (1,'orders','2027-01-04 18:42:12.040521',1,'1970-01-01 00:00:00.000000','2027-01-04 18:41:42.176664','2027-01-04 18:41:42.042303',NULL,'{\"shop\":\"north\",\"x-message-id\":\"f43eac9f-186d-4d7e-b850-1fa5e6036adb\"}',0x70726F636573736564);
INSERT INTO `outbox` VALUES (2,'orders','2027-01-04 18:42:12.042824',1,'1970-01-01 00:00:00.000000',NULL,'2027-01-04 18:41:42.043540',NULL,'{\"shop\":\"north\",\"x-message-id\":\"abfd6096-9906-4719-9c16-c057a92fd83d\"}',0x77616974696E67);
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
INSERT INTO `parcels` VALUES (2,'bob','2027-01-04 18:41:40.857046',1,0x7265616479);
INSERT INTO `parcels` VALUES (3,'eve','2027-02-03 18:41:40.996337',1,0x64656C61796564);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `seen_messages` (
  `message_id` varchar(255) NOT NULL,
  `seen_at` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `seen_messages` VALUES ('message-1','2027-01-04 18:41:41');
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
INSERT INTO `small_jobs` VALUES (1,'exports','2027-01-04 18:41:41.155977',1,'1970-01-01 00:00:00.000000','{}',0x706175736564);
