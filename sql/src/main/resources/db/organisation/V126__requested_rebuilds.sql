-- A migration of the read model adds its number here if its tables or columns must be filled from earlier blocks.
CREATE TABLE read_model_rebuild (
  version INT NOT NULL PRIMARY KEY
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
