-- What the guided start has made so far: one row. outbox_id is that of its last step, or 0.
CREATE TABLE first_label (
  id INT NOT NULL PRIMARY KEY,
  product_id VARCHAR(32) CHARACTER SET ascii NOT NULL,
  ref VARCHAR(5) CHARACTER SET ascii NOT NULL,
  print_id VARCHAR(32) CHARACTER SET ascii NOT NULL,
  outbox_id BIGINT NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
