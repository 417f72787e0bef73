-- Shipments that travel together, in the database of their goods' brand. Positions are millionths of a degree; 0 or '' means none.
-- since_leaf: the newest step at its opening. sealed: how many of its points are in legs. token_hash: of the driver's link.
CREATE TABLE transport (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  sender CHAR(32) CHARACTER SET ascii NOT NULL,
  sender_name VARCHAR(200) NOT NULL,
  receiver CHAR(32) CHARACTER SET ascii NOT NULL,
  receiver_name VARCHAR(200) NOT NULL,
  forwarder VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  forwarder_name VARCHAR(200) NOT NULL DEFAULT '',
  tracking_number VARCHAR(80) NOT NULL DEFAULT '',
  by_air BOOLEAN NOT NULL DEFAULT FALSE,
  items INT NOT NULL,
  shipped_at BIGINT NOT NULL,
  since_leaf BIGINT NOT NULL,
  created_at BIGINT NOT NULL,
  ends_at BIGINT NOT NULL,
  received_at BIGINT NOT NULL DEFAULT 0,
  received_in VARCHAR(6) CHARACTER SET ascii NOT NULL DEFAULT '',
  points INT NOT NULL DEFAULT 0,
  last_at BIGINT NOT NULL DEFAULT 0,
  last_latitude INT NOT NULL DEFAULT 0,
  last_longitude INT NOT NULL DEFAULT 0,
  last_accuracy INT NOT NULL DEFAULT 0,
  jump_km INT NOT NULL DEFAULT 0,
  receipt_km INT NOT NULL DEFAULT 0,
  sealed INT NOT NULL DEFAULT 0,
  seal_due BIGINT NOT NULL DEFAULT 0,
  last_leg VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  token_hash VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  link_party VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  link_until BIGINT NOT NULL DEFAULT 0,
  KEY transport_age (created_at),
  KEY transport_end (ends_at),
  KEY transport_number (tracking_number),
  KEY transport_seal (seal_due)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- leaf_index: the entry that shipped the items. unit: the label of the shipped case or pallet, or ''.
CREATE TABLE transport_item (
  leaf_index BIGINT NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  unit VARCHAR(64) CHARACTER SET ascii NOT NULL,
  transport_id CHAR(32) CHARACTER SET ascii NOT NULL,
  PRIMARY KEY (leaf_index, ref, first_index),
  KEY transport_item_range (ref, first_index),
  KEY transport_item_unit (unit),
  CONSTRAINT transport_item_of FOREIGN KEY (transport_id) REFERENCES transport (id) ON DELETE CASCADE
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- number: from 1, in the order of arrival. jump_km: the distance from a neighbour in time that it cannot have reached.
CREATE TABLE waypoint (
  transport_id CHAR(32) CHARACTER SET ascii NOT NULL,
  number INT NOT NULL,
  taken_at BIGINT NOT NULL,
  stored_at BIGINT NOT NULL,
  latitude INT NOT NULL,
  longitude INT NOT NULL,
  accuracy INT NOT NULL,
  source VARCHAR(8) CHARACTER SET ascii NOT NULL,
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  jump_km INT NOT NULL,
  PRIMARY KEY (transport_id, number),
  KEY waypoint_time (transport_id, taken_at),
  KEY waypoint_age (stored_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The documents of docs/spec/documents.md. head: a leg without its points, which are those after the previous leg's.
CREATE TABLE transport_leg (
  transport_id CHAR(32) CHARACTER SET ascii NOT NULL,
  last_number INT NOT NULL,
  hash CHAR(64) CHARACTER SET ascii NOT NULL,
  head MEDIUMTEXT NOT NULL,
  note CHAR(64) CHARACTER SET ascii NOT NULL,
  created_at BIGINT NOT NULL,
  PRIMARY KEY (transport_id, last_number),
  KEY transport_leg_age (created_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- leaf_index: 0 until the note is certified. outbox_id: 0 while it is to be sent, at due_at.
CREATE TABLE transport_note (
  hash CHAR(64) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  content TEXT CHARACTER SET ascii NOT NULL,
  outbox_id BIGINT NOT NULL DEFAULT 0,
  leaf_index BIGINT NOT NULL DEFAULT 0,
  due_at BIGINT NOT NULL,
  KEY transport_note_open (leaf_index),
  KEY transport_note_age (due_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
