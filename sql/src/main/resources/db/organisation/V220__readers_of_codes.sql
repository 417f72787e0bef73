-- The API keys that two administrators have allowed to read the brand's codes in EPCIS.
-- account_id and generation name the key's holder; the right ends with their access.
CREATE TABLE code_reader (
  key_line CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  account_id CHAR(32) CHARACTER SET ascii NOT NULL,
  generation INT NOT NULL
);

-- The API key with which a subscription was made; '' without one.
ALTER TABLE epcis_subscription ADD COLUMN key_line CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';
UPDATE epcis_subscription s JOIN webhook w ON w.id = s.id SET s.key_line = w.key_line;
