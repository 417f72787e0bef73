-- How often each listed table was changed, so that web nodes can cache its rows until then. List only tables that change seldom.
-- '*' counts changes whose table is not known; a name with ':old' counts all changes but inserts.
CREATE TABLE table_version (
  name VARCHAR(64) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  version BIGINT NOT NULL DEFAULT 0
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO table_version (name) VALUES
  ('*'), ('alert'), ('alert_code'), ('brand_colour'), ('brand_field'), ('brand_phrase'), ('brand_words'), ('campaign'),
  ('code_batch'), ('delivery_report'), ('goods_mark'), ('goods_mark_item'), ('hidden_code_range'), ('opening:old'),
  ('pack_choice'), ('passport_version'), ('product'), ('production_lot'), ('rm_authorisation'), ('rm_batch'), ('rm_lot'),
  ('rm_product'), ('rm_recall'), ('serial_adoption'), ('site'), ('supply_link'), ('tag_range');

-- The items that each of the last transactions added to item_check_sum, like "7F3KQ/12 7F3KQ/40". Writers take turns at row 0.
CREATE TABLE first_check (
  number BIGINT NOT NULL PRIMARY KEY,
  items MEDIUMTEXT CHARACTER SET ascii NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO first_check (number, items) VALUES (0, '');
