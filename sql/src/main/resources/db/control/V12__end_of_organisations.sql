-- ends_at: the announced end, or 0; ended: whether its accounts were closed
ALTER TABLE organisation
  ADD COLUMN ends_at BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN ended INT NOT NULL DEFAULT 0;

-- whether an owner asked for a new key after the brand's last licence ended; the operators decide such cases
ALTER TABLE organisation ADD COLUMN lapsed_cases INT NOT NULL DEFAULT 0;
