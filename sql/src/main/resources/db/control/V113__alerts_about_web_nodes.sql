-- What operators were last told about each web node. All web nodes share it, so that a fault is told once.
CREATE TABLE web_node_alert (
  node CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  -- its name in the chain's network, by which operators know it
  name VARCHAR(500) NOT NULL,
  state VARCHAR(10) NOT NULL,
  changed_at BIGINT NOT NULL,
  told BOOLEAN NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
