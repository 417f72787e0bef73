-- A webhook with a chat_format sends notifications to a group chat, and its types are their topics.
-- Its source is SUBSCRIPTION, which the previous release can read: it gets what is queued for it.
-- The address of a chat is a secret, so url has only its host.
ALTER TABLE webhook
  ADD COLUMN chat_format VARCHAR(16) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN chat_language VARCHAR(16) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN chat_wrapped_access BLOB NULL;
