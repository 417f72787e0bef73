-- Whether a partner's EPCIS events have the codes of its goods. Existing partners keep them.
ALTER TABLE partner ADD COLUMN reads_codes BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE partner SET reads_codes = TRUE;

-- How many codes each reader has got in a day, so that many small reads reach the security log too.
CREATE TABLE code_read (
  -- a partner's party; '' for the brand
  reader VARCHAR(32) CHARACTER SET ascii NOT NULL,
  purpose VARCHAR(20) CHARACTER SET ascii NOT NULL,
  ref CHAR(5) CHARACTER SET ascii NOT NULL,
  day_start BIGINT NOT NULL,
  codes BIGINT NOT NULL,
  PRIMARY KEY (day_start, reader, purpose, ref)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- Stored answers with a receipt code.
DELETE FROM idempotency WHERE body LIKE '%/m/#claim/%';

-- Existing shops that a brand lists for a partner keep counting for the goods of the partner's other brands.
ALTER TABLE site ADD COLUMN any_brand BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE site SET any_brand = TRUE WHERE party <> '' AND copied = 0;
