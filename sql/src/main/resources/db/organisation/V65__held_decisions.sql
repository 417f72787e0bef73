-- A row in the state HELD waits for the brand's own key. resumed_at is when it last left that state, or 0.
ALTER TABLE outbox ADD COLUMN resumed_at BIGINT NOT NULL DEFAULT 0;
