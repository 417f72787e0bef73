-- The organisations that may have unfinished work. A row is written before a database is used, and deleted when a look after used_until
-- finds nothing to do. due_at: when to look next.
CREATE TABLE organisation_activity (
  organisation_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  due_at BIGINT NOT NULL,
  used_until BIGINT NOT NULL,
  KEY organisation_activity_due (due_at)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- The versions to which the organisations' databases are migrated; one row. empty_database: the statements that make a new one, a line each.
CREATE TABLE organisation_schema (
  id INT NOT NULL PRIMARY KEY,
  organisation_version INT NOT NULL,
  read_model_version INT NOT NULL,
  empty_database MEDIUMTEXT NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
INSERT INTO organisation_schema (id, organisation_version, read_model_version, empty_database) VALUES (1, 0, 0, '');
