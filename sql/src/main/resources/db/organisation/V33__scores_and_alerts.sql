-- The running score of an item's checks (docs/alerts.md), so that a verdict reads one row. Points are as of epoch_day (days since 1970, UTC).
ALTER TABLE item_check_sum
  ADD COLUMN first_month VARCHAR(7) CHARACTER SET ascii NOT NULL DEFAULT '',
  -- the regions that consumers named, separated by spaces; scored_regions has those that the score has counted
  ADD COLUMN regions VARCHAR(350) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN scored_regions VARCHAR(350) CHARACTER SET ascii NOT NULL DEFAULT '',
  -- the entry of the sale that checks_since_sale counts from: 0 = not sold, -1 = the present sale, whichever it is
  ADD COLUMN sale_leaf BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN checks_since_sale INT NOT NULL DEFAULT 0,
  ADD COLUMN epoch_day INT NOT NULL DEFAULT 0,
  ADD COLUMN day_checks INT NOT NULL DEFAULT 0,
  ADD COLUMN day_points DOUBLE NOT NULL DEFAULT 0,
  ADD COLUMN day_has_region TINYINT(1) NOT NULL DEFAULT 0,
  ADD COLUMN reader_points DOUBLE NOT NULL DEFAULT 0,
  ADD COLUMN new_place_points DOUBLE NOT NULL DEFAULT 0,
  ADD COLUMN before_release_points DOUBLE NOT NULL DEFAULT 0,
  ADD COLUMN second_claim_points DOUBLE NOT NULL DEFAULT 0,
  ADD COLUMN wrong_inner_code_points DOUBLE NOT NULL DEFAULT 0,
  ADD COLUMN crowded_days INT NOT NULL DEFAULT 0,
  ADD COLUMN second_claims INT NOT NULL DEFAULT 0,
  ADD COLUMN level VARCHAR(5) CHARACTER SET ascii NOT NULL DEFAULT 'NONE',
  ADD COLUMN mark VARCHAR(15) CHARACTER SET ascii NOT NULL DEFAULT 'NONE',
  ADD COLUMN marked_at BIGINT NOT NULL DEFAULT 0;

-- Earlier checks have no day. A code that the earlier rules warned of stays amber, with its checks counted as today's.
UPDATE item_check_sum s
JOIN (SELECT ref, item_index, MIN(first_month) AS first_month,
             COALESCE(GROUP_CONCAT(DISTINCT NULLIF(region, '') SEPARATOR ' '), '') AS regions,
             SUM(IF(stage = 'sold', checks, 0)) AS sold,
             SUM(IF(stage = 'released', checks, 0)) >= IF(COUNT(DISTINCT NULLIF(region, '')) >= 2, 5, 20) AS warned
      FROM item_check WHERE checks > 0 GROUP BY ref, item_index) c ON c.ref = s.ref AND c.item_index = s.item_index
SET s.first_month = c.first_month, s.regions = LEFT(c.regions, 350), s.scored_regions = LEFT(c.regions, 350),
    s.sale_leaf = IF(c.sold > 0, -1, 0), s.checks_since_sale = c.sold, s.epoch_day = UNIX_TIMESTAMP() DIV 86400,
    s.reader_points = IF(c.warned, GREATEST(50, LEAST(150, 5 * s.checks)), 0), s.crowded_days = IF(c.warned, 2, 0),
    s.level = IF(c.warned, 'AMBER', 'NONE');

INSERT INTO domain_event (type, event_key, happened_at, data)
  SELECT 'check.code-suspected', CONCAT(ref, '/', item_index, ' ', checks), UNIX_TIMESTAMP() * 1000,
    CONCAT('{"batch":"', ref, '","checks":', checks, ',"item":', item_index, ',"level":"AMBER","points":', ROUND(reader_points), '}')
  FROM item_check_sum WHERE level = 'AMBER';

-- Checks of an item by day, for a case and for the dry run of thresholds. place: the named region, else the guessed one, else ''.
CREATE TABLE item_check_day (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  epoch_day INT NOT NULL,
  stage VARCHAR(12) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  guessed TINYINT(1) NOT NULL,
  checks INT NOT NULL,
  wrong_inner_codes INT NOT NULL,
  second_claims INT NOT NULL,
  PRIMARY KEY (ref, item_index, epoch_day, stage, place, guessed),
  KEY item_check_day_age (epoch_day)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- How many of the checks have their place from the address and not from the consumer.
ALTER TABLE check_day ADD COLUMN guessed INT NOT NULL DEFAULT 0;

-- An unsold item was checked at a place while the record had it with this holder, last in the region `origin`.
CREATE TABLE item_sighting (
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  item_index INT NOT NULL,
  holder CHAR(32) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  guessed TINYINT(1) NOT NULL,
  concern VARCHAR(15) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  -- the lot's label, or ''
  lot VARCHAR(40) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  origin VARCHAR(6) CHARACTER SET ascii NOT NULL,
  -- of the first such check
  epoch_day INT NOT NULL,
  PRIMARY KEY (ref, item_index, holder, place, guessed, concern),
  KEY item_sighting_goods (holder, product_id, lot, concern),
  KEY item_sighting_age (epoch_day)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The brand's own thresholds; without the row, the defaults hold.
CREATE TABLE alert_threshold (
  id INT NOT NULL PRIMARY KEY,
  alert_points INT NOT NULL,
  amber_points INT NOT NULL,
  red_by_hand TINYINT(1) NOT NULL,
  diverted_items INT NOT NULL,
  diverted_percent INT NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Something that does not fit. All findings of one kind and subject share one open alert; `decision` is '' while it is open.
CREATE TABLE alert (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  kind VARCHAR(24) CHARACTER SET ascii NOT NULL,
  subject VARCHAR(160) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  -- 0 weak, 1 medium, 2 strong
  strength INT NOT NULL,
  partner CHAR(32) CHARACTER SET ascii NOT NULL,
  product_id CHAR(32) CHARACTER SET ascii NOT NULL,
  lot VARCHAR(40) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
  ref VARCHAR(5) CHARACTER SET ascii NOT NULL,
  -- -1 when it is not about one item
  item_index INT NOT NULL,
  items INT NOT NULL,
  times INT NOT NULL,
  places VARCHAR(350) CHARACTER SET ascii NOT NULL,
  reasons VARCHAR(400) CHARACTER SET ascii NOT NULL,
  opened_at BIGINT NOT NULL,
  changed_at BIGINT NOT NULL,
  assignee CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  decision VARCHAR(20) CHARACTER SET ascii NOT NULL DEFAULT '',
  -- 0 while it is open, then its id, so that only one alert of a subject can be open
  closed_as BIGINT NOT NULL DEFAULT 0,
  UNIQUE KEY alert_subject (kind, subject, closed_as),
  KEY alert_open (closed_as, strength, changed_at),
  KEY alert_changed (changed_at),
  KEY alert_item (ref, item_index)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- A partner tried to receive or sell items that the record has with `holder`.
CREATE TABLE refused_attempt (
  party CHAR(32) CHARACTER SET ascii NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  first_index INT NOT NULL,
  last_index INT NOT NULL,
  act VARCHAR(16) CHARACTER SET ascii NOT NULL,
  place VARCHAR(6) CHARACTER SET ascii NOT NULL,
  holder CHAR(32) CHARACTER SET ascii NOT NULL,
  attempted_at BIGINT NOT NULL,
  PRIMARY KEY (party, ref, first_index, last_index, act)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
