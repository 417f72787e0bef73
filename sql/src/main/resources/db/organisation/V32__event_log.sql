-- What happened to this organisation, written in the transaction of each fact. An event gets its number after its commit,
-- because ids can commit out of order and a cursor would skip one.
CREATE TABLE domain_event (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  number BIGINT NULL,
  type VARCHAR(60) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  event_key VARCHAR(120) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  happened_at BIGINT NOT NULL,
  data MEDIUMTEXT NOT NULL,
  UNIQUE KEY domain_event_once (type, event_key),
  KEY domain_event_number (number),
  KEY domain_event_type (type, number)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- 1: the last number that was given to an event. 2: the last block whose entries were published.
CREATE TABLE event_counter (
  id INT NOT NULL PRIMARY KEY,
  reached BIGINT NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
INSERT INTO event_counter (id, reached) VALUES (1, 0), (2, 0);

-- The last event that a subscriber was given, and the web node that delivers to it until lease_until.
CREATE TABLE event_cursor (
  subscriber VARCHAR(60) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  number BIGINT NOT NULL DEFAULT 0,
  holder CHAR(32) CHARACTER SET ascii NULL,
  lease_until BIGINT NOT NULL DEFAULT 0
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Events behind a cursor that its subscriber could not handle yet.
CREATE TABLE event_retry (
  subscriber VARCHAR(60) CHARACTER SET ascii NOT NULL,
  number BIGINT NOT NULL,
  attempts INT NOT NULL,
  retry_at BIGINT NOT NULL,
  PRIMARY KEY (subscriber, number)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The event that a notification was made from, as a hash.
ALTER TABLE notice
  ADD COLUMN source CHAR(64) CHARACTER SET ascii NULL,
  ADD UNIQUE KEY notice_once (source, account_id);

-- Copies that had not reached the other side yet.
INSERT INTO domain_event (type, event_key, happened_at, data)
  SELECT 'delivery.report-changed', CONCAT(id, ' ', changed_at), changed_at, CONCAT('{"changedAt":', changed_at, ',"report":"', id, '"}')
  FROM delivery_report WHERE told_at < changed_at;
INSERT INTO domain_event (type, event_key, happened_at, data)
  SELECT 'quality.notice-given', id, UNIX_TIMESTAMP() * 1000,
    CONCAT('{"delivery":"', id, '","manufacturer":"', tenant_id, '","notice":"', notice_id, '"}')
  FROM quality_notice_telling WHERE told_at = 0;
