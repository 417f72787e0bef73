-- Releases 0.4 and 0.5 refuse databases whose oldest_program is above their newest control migration.
-- Later ones refuse every migration that they do not know, so this number stays as it is.
UPDATE organisation_schema SET oldest_program = 71;
ALTER TABLE organisation_schema DROP COLUMN older_node_at;
