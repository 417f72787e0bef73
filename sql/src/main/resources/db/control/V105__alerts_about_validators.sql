-- What operators were last told about each validator. All web nodes share it, so that a fault is told once.
CREATE TABLE validator_alert (
  -- a validator's name, or '' for the chain as a whole
  subject VARCHAR(500) COLLATE utf8mb4_bin NOT NULL PRIMARY KEY,
  -- the time of the newest block on which any web node has seen its signature
  signed_at BIGINT NOT NULL,
  state VARCHAR(10) NOT NULL,
  changed_at BIGINT NOT NULL,
  told BOOLEAN NOT NULL
);
