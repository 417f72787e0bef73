-- automatic: a run of waiting events, which nobody sent. seen_height: of the read model when it was planned.
-- awaited_batches: those of the serials that it has adopted.
ALTER TABLE epcis_capture
  ADD COLUMN automatic BOOLEAN NOT NULL DEFAULT FALSE,
  ADD COLUMN seen_height BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN awaited_batches VARCHAR(600) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN awaited_until BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN events_noted INT NOT NULL DEFAULT 0;
UPDATE epcis_capture SET events_noted = GREATEST(0, events_stored - events_moved);

ALTER TABLE epcis_pending ADD COLUMN stored_before BOOLEAN NOT NULL DEFAULT FALSE;

-- One event can pack and ship.
ALTER TABLE epcis_step
  ADD COLUMN act VARCHAR(12) CHARACTER SET ascii NOT NULL DEFAULT '',
  DROP PRIMARY KEY,
  ADD PRIMARY KEY (capture, place, act);

-- Why events of a running capture do not move. rest: the EPCs that are left, if others have moved.
CREATE TABLE epcis_hold (
  capture BIGINT NOT NULL,
  place INT NOT NULL,
  cause VARCHAR(16) CHARACTER SET ascii NOT NULL,
  code VARCHAR(120) NOT NULL,
  detail VARCHAR(700) NOT NULL,
  subject VARCHAR(42) NOT NULL,
  rest MEDIUMTEXT NOT NULL,
  PRIMARY KEY (capture, place)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The same after the capture, with the event. is_copy: a later capture has the event too.
-- It is tried again at soon_at if the read model is past seen_height, and otherwise at late_at.
CREATE TABLE epcis_open (
  capture BIGINT NOT NULL,
  place INT NOT NULL,
  cause VARCHAR(16) CHARACTER SET ascii NOT NULL,
  code VARCHAR(120) NOT NULL,
  detail VARCHAR(700) NOT NULL,
  subject VARCHAR(42) NOT NULL,
  rest MEDIUMTEXT NOT NULL,
  event_key CHAR(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  event_id TEXT NOT NULL,
  hash CHAR(64) CHARACTER SET ascii NOT NULL,
  declares_error BOOLEAN NOT NULL,
  body MEDIUMTEXT NOT NULL,
  characters INT NOT NULL,
  account_id CHAR(32) CHARACTER SET ascii NOT NULL,
  held_at BIGINT NOT NULL,
  is_copy BOOLEAN NOT NULL DEFAULT FALSE,
  retried BOOLEAN NOT NULL,
  tries INT NOT NULL DEFAULT 0,
  seen_height BIGINT NOT NULL,
  soon_at BIGINT NOT NULL DEFAULT 0,
  late_at BIGINT NOT NULL,
  PRIMARY KEY (capture, place),
  KEY epcis_open_key (event_key),
  KEY epcis_open_due (retried, seen_height, soon_at, late_at),
  KEY epcis_open_cause (cause, is_copy, held_at, characters),
  KEY epcis_open_subject (subject),
  KEY epcis_open_held (held_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The submissions that an event shared with others, for its error declaration.
CREATE TABLE epcis_movement (
  event_key CHAR(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
  submissions TEXT CHARACTER SET ascii NOT NULL,
  moved_at BIGINT NOT NULL,
  KEY epcis_movement_time (moved_at)
);

-- Customers outside the brands' networks; a shipment to one is recorded as a sale.
CREATE TABLE epcis_customer (
  gln CHAR(13) CHARACTER SET ascii NOT NULL PRIMARY KEY
);

ALTER TABLE route_receipt ADD COLUMN dismissed BOOLEAN NOT NULL DEFAULT FALSE;
