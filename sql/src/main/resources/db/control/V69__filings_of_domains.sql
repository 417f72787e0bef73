-- domain is '' for the platform's own. For a brand's, validated_name repeats it, so that its rows go when the domain is removed.
CREATE TABLE domain_filing (
  domain VARCHAR(60) CHARACTER SET ascii NOT NULL,
  validated_name VARCHAR(60) CHARACTER SET ascii NULL,
  company VARCHAR(100) NOT NULL,
  registration_number VARCHAR(40) NOT NULL,
  icp VARCHAR(100) NOT NULL,
  police VARCHAR(100) NOT NULL,
  blockchain VARCHAR(100) NOT NULL,
  PRIMARY KEY (domain),
  CONSTRAINT domain_filing_domain FOREIGN KEY (validated_name) REFERENCES brand_domain (validated_name) ON DELETE CASCADE
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

CREATE TABLE verification_file (
  domain VARCHAR(60) CHARACTER SET ascii NOT NULL,
  name VARCHAR(90) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  validated_name VARCHAR(60) CHARACTER SET ascii NULL,
  content VARCHAR(500) NOT NULL,
  PRIMARY KEY (domain, name),
  CONSTRAINT verification_file_domain FOREIGN KEY (validated_name) REFERENCES brand_domain (validated_name) ON DELETE CASCADE
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;

-- One row at most. Without it, maps are shown.
CREATE TABLE map_setting (
  id TINYINT NOT NULL PRIMARY KEY,
  shown BOOLEAN NOT NULL
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
