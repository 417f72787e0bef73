-- Each web node writes its own time here every second. The others only look whether it changes, so the clocks need not agree.
CREATE TABLE web_node_heartbeat (
  node CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  beat_at BIGINT NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
