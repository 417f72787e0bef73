-- The custodian in whose place a brand shipped. No earlier version could submit such entries, so no block is read again.
ALTER TABLE rm_event ADD COLUMN from_party VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';

-- The authorisation that was passed on. Older delegations of suppliers get it when the model is rebuilt; the validators know it anyway.
ALTER TABLE rm_authorisation ADD COLUMN parent VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '', ADD KEY rm_authorisation_parent (parent);
