-- Most of these ids are empty in most rows. CHAR pads an empty id to its full length, in the row and in each index.
-- Changing the type copies the table while the organisation's requests wait, so a large table keeps CHAR, which reads the same.
SET @step = IF((SELECT COUNT(*) FROM (SELECT 1 FROM rm_event LIMIT 200000) counted) = 200000, 'DO 0', 'ALTER TABLE rm_event
  MODIFY to_party VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY opening VARCHAR(64) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY packed_in VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY via_unit VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY prior_custodian VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY prior_addressee VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY prior_unit VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY prior_lot VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT ''''');
PREPARE step FROM @step;
EXECUTE step;

SET @step = IF((SELECT COUNT(*) FROM (SELECT 1 FROM rm_run LIMIT 200000) counted) = 200000, 'DO 0', 'ALTER TABLE rm_run
  MODIFY custodian VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY addressee VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY unit VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '''',
  MODIFY lot VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT ''''');
PREPARE step FROM @step;
EXECUTE step;
DEALLOCATE PREPARE step;
