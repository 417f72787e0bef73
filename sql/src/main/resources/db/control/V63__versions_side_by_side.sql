-- oldest_program: a program works on these databases if it has this control migration. A release that removes something raises it.
-- older_node_at: when a web node was last seen that lacks the newest migration of the read model.
ALTER TABLE organisation_schema
  ADD COLUMN oldest_program INT NOT NULL DEFAULT 63,
  ADD COLUMN older_node_at BIGINT NOT NULL DEFAULT 0;
