-- Recorded 2026-12-26 by 1eba503.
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
INSERT INTO `dead_parcels` VALUES (1,'ada','2026-12-26 07:13:25.705645',4,0x64656164);
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `jobs` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  `customer` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin DEFAULT NULL,
  `priority` int(11) NOT NULL DEFAULT 0,
  `due` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `attempt` int(11) NOT NULL DEFAULT 1,
  `locked_until` datetime(6) NOT NULL DEFAULT '1970-01-01 00:00:00.000000',
  `processed_at` datetime(6) DEFAULT NULL,
  `headers` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL DEFAULT '{}' CHECK (json_valid(`headers`)),
  `payload` longblob DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `jobs_claim` (`queue`,`processed_at`,`priority`,`due`,`id`)
) ENGINE=InnoDB AUTO_INCREMENT=8 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
INSERT INTO `jobs` VALUES (1,'mails','ada',0,'2026-12-26 07:13:25.488375',2,'1970-01-01 00:00:00.000000','2026-12-26 07:13:25.879620','{}',0x646F6E65);
INSERT INTO `jobs` VALUES (2,'mails.dead','ada',0,'2026-12-26 07:13:25.577454',4,'1970-01-01 00:00:00.000000',NULL,'{}',0x64656164);
INSERT INTO `jobs` VALUES (3,'mails','ada',0,'2027-01-25 07:13:26.198217',2,'1970-01-01 00:00:00.000000',NULL,'{}',0x6661696C6564);
INSERT INTO `jobs` VALUES (4,'mails','ada',0,'2026-12-26 07:13:26.382684',2,'2027-01-25 07:13:27.000000',NULL,'{}',0x6C6561736564);
INSERT INTO `jobs` VALUES (5,'mails','ada',0,'2026-12-26 07:13:26.670756',2,'2026-12-26 07:13:37.000000',NULL,'{}',0x65787069726564);
INSERT INTO `jobs` VALUES (6,'mails','ada',0,'2027-01-25 07:13:26.905732',1,'1970-01-01 00:00:00.000000',NULL,'{}',0x64656C61796564);
INSERT INTO `jobs` VALUES (7,'mails','Zoë',-1,'2026-12-26 07:13:26.984887',1,'1970-01-01 00:00:00.000000',NULL,'{\"note\":\"it\'s \\\"é\\\"\"}',0x72656164792000FF275C0AC3A9);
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
INSERT INTO `parcels` VALUES (2,'bob','2026-12-26 07:13:27.098382',1,0x7265616479);
INSERT INTO `parcels` VALUES (3,'eve','2027-01-25 07:13:27.177451',1,0x64656C61796564);
