-- Removes the bytes that V323 has copied. MySQL has no DROP COLUMN IF EXISTS, so each step asks whether it is still due.
-- ALGORITHM = COPY frees their space, whereas an instant change would only hide them.
DROP TABLE IF EXISTS picture_small, stored_file_offset;

SET @step = IF(EXISTS (SELECT 1 FROM information_schema.columns
    WHERE table_schema = DATABASE() AND table_name = 'picture' AND column_name = 'content'),
  'ALTER TABLE picture DROP COLUMN content, ALGORITHM = COPY', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;

SET @step = IF(EXISTS (SELECT 1 FROM information_schema.columns
    WHERE table_schema = DATABASE() AND table_name = 'case_photo' AND column_name = 'content'),
  'ALTER TABLE case_photo DROP COLUMN content, ALGORITHM = COPY', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;

SET @step = IF(EXISTS (SELECT 1 FROM information_schema.columns
    WHERE table_schema = DATABASE() AND table_name = 'report_photo' AND column_name = 'content'),
  'ALTER TABLE report_photo DROP COLUMN content, ALGORITHM = COPY', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;

SET @step = IF(EXISTS (SELECT 1 FROM information_schema.columns
    WHERE table_schema = DATABASE() AND table_name = 'report_answer' AND column_name = 'bundle'),
  'ALTER TABLE report_answer DROP COLUMN bundle, ALGORITHM = COPY', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;

SET @step = IF(EXISTS (SELECT 1 FROM information_schema.columns
    WHERE table_schema = DATABASE() AND table_name = 'route_file' AND column_name = 'content'),
  'ALTER TABLE route_file DROP COLUMN content, ALGORITHM = COPY', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;
