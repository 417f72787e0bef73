-- account_id, generation and key_line name the account and the API key that made a link; it ends with them.
-- Those from before name none, and last until they expire. opened_by: the party that opened the transport, or '' if that is not known.
ALTER TABLE transport
  ADD COLUMN opened_by CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN account_id CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN generation INT NOT NULL DEFAULT 0,
  ADD COLUMN key_line CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';

ALTER TABLE code_link
  ADD COLUMN account_id CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN generation INT NOT NULL DEFAULT 0,
  ADD COLUMN key_line CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';
