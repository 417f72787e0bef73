-- A case that a person has decided. Its items and checks are copied, because their sources change and expire.
CREATE TABLE decided_case (
  alert_id BIGINT NOT NULL PRIMARY KEY,
  -- PENDING until they are copied, then WHOLE, or CUT if the alert has more items than a case lists
  state VARCHAR(7) CHARACTER SET ascii NOT NULL,
  KEY decided_case_state (state)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- places may name cities; regions has the same without them.
CREATE TABLE decided_case_item (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  alert_id BIGINT NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  case_number TEXT NOT NULL,
  pallet_number TEXT NOT NULL,
  shipped_at BIGINT NOT NULL,
  sender TEXT NOT NULL,
  order_number TEXT NOT NULL,
  despatch TEXT NOT NULL,
  places TEXT NOT NULL,
  regions TEXT NOT NULL,
  holder TEXT NOT NULL,
  has_city BOOLEAN NOT NULL,
  decided_at BIGINT NOT NULL,
  KEY decided_case_item_alert (alert_id),
  KEY decided_case_item_city (has_city, decided_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

CREATE TABLE decided_case_check (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  alert_id BIGINT NOT NULL,
  epoch_day INT NOT NULL,
  place VARCHAR(40) CHARACTER SET ascii NOT NULL,
  region VARCHAR(40) CHARACTER SET ascii NOT NULL,
  guessed BOOLEAN NOT NULL,
  checks INT NOT NULL,
  has_city BOOLEAN NOT NULL,
  decided_at BIGINT NOT NULL,
  KEY decided_case_check_alert (alert_id),
  KEY decided_case_check_city (has_city, decided_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

INSERT INTO decided_case (alert_id, state) SELECT DISTINCT alert_id, 'PENDING' FROM case_entry WHERE kind = 'DECIDED';
