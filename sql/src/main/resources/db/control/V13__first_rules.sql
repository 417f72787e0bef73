-- One row: the chain's rules unless JITRACE_CHAIN_RULES is set. A network that is founded with this version has no older node.
CREATE TABLE first_rules (
  version INT NOT NULL PRIMARY KEY
);

INSERT INTO first_rules (version) SELECT IF(COUNT(*) = 0, 3, 1) FROM organisation;
