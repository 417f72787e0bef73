-- Checks by day since 1970 (UTC), product and chosen region ('' = none). No item stands here, so no single check gets a day.
CREATE TABLE check_day (
  epoch_day INT NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  checks INT NOT NULL,
  PRIMARY KEY (epoch_day, product_id, place),
  KEY check_day_product (product_id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The sum of an item's rows in item_check, to find the items that are checked most.
CREATE TABLE item_check_sum (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  checks INT NOT NULL,
  PRIMARY KEY (ref, item_index),
  KEY item_check_sum_checks (checks)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO item_check_sum (ref, item_index, checks) SELECT ref, item_index, SUM(checks) FROM item_check GROUP BY ref, item_index;

-- A product's sheet that is not published: nothing of it is on the chain.
CREATE TABLE product_draft (
  gtin CHAR(14) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  name VARCHAR(200) NOT NULL,
  sheet MEDIUMTEXT NOT NULL,
  written_at BIGINT NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- What a holder answered to the recall with this index in the log; items: how many it had then.
CREATE TABLE recall_answer (
  leaf_index BIGINT NOT NULL,
  party_id CHAR(32) CHARACTER SET ascii NOT NULL,
  answer VARCHAR(8) CHARACTER SET ascii NOT NULL,
  items BIGINT NOT NULL,
  answered_at BIGINT NOT NULL,
  PRIMARY KEY (leaf_index, party_id)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Where a person last recorded goods at the console.
CREATE TABLE last_place (
  account_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  region VARCHAR(6) CHARACTER SET ascii NOT NULL,
  city VARCHAR(80) NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

ALTER TABLE product ADD KEY product_name (name);
ALTER TABLE code_batch ADD KEY code_batch_ordered (ordered_at);
