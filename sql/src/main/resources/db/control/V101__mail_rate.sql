-- sender_id is the organisation whose share of the rate a letter uses: for a letter to an owner, the brand.
ALTER TABLE queued_mail
  ADD COLUMN sender_id CHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '',
  ADD COLUMN lane VARCHAR(12) CHARACTER SET ascii NOT NULL DEFAULT 'NOTIFICATION',
  ADD COLUMN tried_at BIGINT NOT NULL DEFAULT 0,
  ADD KEY queued_mail_lane (state, lane, sender_id, due_at),
  ADD KEY queued_mail_waited (state, created_at),
  ADD KEY queued_mail_tried (tried_at);

UPDATE queued_mail SET sender_id = organisation_id, lane = CASE
    WHEN kind IN ('invitation', 'password', 'helped', 'address', 'address-ended', 'applied', 'admitted', 'declined') THEN 'ACCOUNT'
    WHEN kind IN ('owner.RECALL', 'owner.RESTORE') THEN 'RECALL'
    WHEN kind = 'owner.NEWS' THEN 'NEWS'
    ELSE 'NOTIFICATION' END
  WHERE state IN ('WAITING', 'HELD');

-- Counts the attempts to send. Web nodes lock its one row while they choose a letter.
CREATE TABLE mail_turn (
  id INT NOT NULL PRIMARY KEY,
  number BIGINT NOT NULL
);
INSERT INTO mail_turn VALUES (1, 0);

CREATE TABLE mail_usage (
  id BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  hour_at BIGINT NOT NULL,
  sender_id CHAR(32) CHARACTER SET ascii NOT NULL,
  lane VARCHAR(12) CHARACTER SET ascii NOT NULL,
  letters INT NOT NULL,
  last_turn BIGINT NOT NULL,
  UNIQUE KEY mail_usage_hour (hour_at, sender_id, lane)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
