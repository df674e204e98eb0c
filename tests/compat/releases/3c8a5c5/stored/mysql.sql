-- Recorded 2026-12-26 by 3c8a5c5.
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
INSERT INTO `dead_parcels` VALUES (1,'ada','2026-12-26 07:13:29.360637',4,0x64656164);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_control` (
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `name` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `value` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  PRIMARY KEY (`kind`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `inbox_control` VALUES ('pause','small_jobs exports','2026-12-26T07:13:32Z by root@vm');
INSERT INTO `inbox_control` VALUES ('schedule','daily-report','2026-12-26T07:13:32.525788Z');
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `jobs` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `customer` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,
  `unique_key` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,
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
INSERT INTO `jobs` VALUES (1,'mails','ada',NULL,0,'2026-12-26 07:13:29.083832',2,'1970-01-01 00:00:00.000000','2026-12-26 07:13:29.709038','2026-12-26 07:13:29.089510',NULL,NULL,'{}',0x646F6E65);
INSERT INTO `jobs` VALUES (2,'mails.dead','ada',NULL,0,'2026-12-26 07:13:29.206135',4,'1970-01-01 00:00:00.000000',NULL,'2026-12-26 07:13:29.206440',NULL,'2026-12-26T07:13:29Z attempt 1: no reason given\n2026-12-26T07:13:29Z attempt 2: no reason given\n2026-12-26T07:13:29Z attempt 3: no reason given\n','{}',0x64656164);
INSERT INTO `jobs` VALUES (3,'mails','ada',NULL,0,'2027-01-25 07:13:29.986286',2,'1970-01-01 00:00:00.000000',NULL,'2026-12-26 07:13:29.283862','exit code 1','2026-12-26T07:13:29Z attempt 1: exit code 1\n','{}',0x6661696C6564);
INSERT INTO `jobs` VALUES (4,'mails','ada',NULL,0,'2026-12-26 07:13:30.198081',2,'2027-01-25 07:13:31.000000',NULL,'2026-12-26 07:13:30.198355',NULL,NULL,'{}',0x6C6561736564);
INSERT INTO `jobs` VALUES (5,'mails','ada',NULL,0,'2026-12-26 07:13:30.738238',2,'2026-12-26 07:13:41.000000',NULL,'2026-12-26 07:13:30.745353',NULL,NULL,'{}',0x65787069726564);
INSERT INTO `jobs` VALUES (6,'mails','ada',NULL,0,'2027-01-25 07:13:31.170064',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-26 07:13:31.170350',NULL,NULL,'{}',0x64656C61796564);
INSERT INTO `jobs` VALUES (7,'mails','Zoë',NULL,-1,'2026-12-26 07:13:31.318144',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-26 07:13:31.318739',NULL,NULL,'{\"note\":\"it\'s \\\"é\\\"\"}',0x72656164792000FF275C0AC3A9);
INSERT INTO `jobs` VALUES (8,'mails','ada','weekly',0,'2027-01-25 07:13:31.751703',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-26 07:13:31.754673',NULL,NULL,'{}',0x756E69717565);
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
INSERT INTO `outbox` VALUES (1,'orders','2026-12-26 07:14:03.619864',1,'1970-01-01 00:00:00.000000','2026-12-26 07:13:33.768660','2026-12-26 07:13:33.621307',NULL,'{\"shop\":\"north\"}',0x70726F636573736564);
INSERT INTO `outbox` VALUES (2,'orders','2026-12-26 07:14:03.625547',1,'1970-01-01 00:00:00.000000',NULL,'2026-12-26 07:13:33.625804',NULL,'{\"shop\":\"north\"}',0x77616974696E67);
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
INSERT INTO `parcels` VALUES (2,'bob','2026-12-26 07:13:31.501525',1,0x7265616479);
INSERT INTO `parcels` VALUES (3,'eve','2027-01-25 07:13:31.642049',1,0x64656C61796564);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `seen_messages` (
  `message_id` varchar(255) NOT NULL,
  `seen_at` timestamp NOT NULL DEFAULT current_timestamp(),
  PRIMARY KEY (`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `seen_messages` VALUES ('message-1','2026-12-26 07:13:33');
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
INSERT INTO `small_jobs` VALUES (1,'exports','2026-12-26 07:13:31.902032',1,'1970-01-01 00:00:00.000000','{}',0x706175736564);
