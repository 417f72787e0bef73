-- What a brand carries and keeps for the owners of its items. item is "ref/index"; owner_sequence is the q that the owner signed.

-- The last act of each item that went to the outbox. Its row is the lock for everything that an owner does with the item.
CREATE TABLE owner_act (
  item VARCHAR(14) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  owner_sequence BIGINT NOT NULL DEFAULT -1,
  digest VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '',
  outbox_id BIGINT NOT NULL DEFAULT 0
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The open invitation of an item. offer_sig is '' while the owner keeps the last word.
CREATE TABLE owner_offer (
  item VARCHAR(14) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  owner_sequence BIGINT NOT NULL,
  invite VARCHAR(44) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  not_after BIGINT NOT NULL,
  offer_sig VARCHAR(88) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  taker_key VARCHAR(44) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '',
  by_invite VARCHAR(88) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT '',
  by_taker VARCHAR(88) CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT ''
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- An ended link keeps its row without its words, so that its public signature cannot open it again.
CREATE TABLE owner_link (
  id CHAR(25) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  item VARCHAR(14) CHARACTER SET ascii NOT NULL,
  since_entry VARCHAR(68) CHARACTER SET ascii NOT NULL,
  words VARCHAR(120) NOT NULL,
  not_after BIGINT NOT NULL,
  sig VARCHAR(88) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  digits VARCHAR(4) CHARACTER SET ascii NOT NULL DEFAULT '',
  answered_at BIGINT NOT NULL DEFAULT 0,
  KEY owner_link_item (item),
  KEY owner_link_end (not_after)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

CREATE TABLE owner_recovery (
  id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  item VARCHAR(14) CHARACTER SET ascii NOT NULL,
  code CHAR(20) CHARACTER SET ascii NOT NULL,
  new_key VARCHAR(44) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  words VARCHAR(1000) NOT NULL,
  asked_at BIGINT NOT NULL,
  decision VARCHAR(10) CHARACTER SET ascii NOT NULL,
  outbox_id BIGINT NOT NULL DEFAULT 0,
  UNIQUE KEY owner_recovery_key (item, new_key),
  KEY owner_recovery_decision (decision, asked_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
