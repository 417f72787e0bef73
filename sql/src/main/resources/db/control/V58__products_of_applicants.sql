-- Products that an applicant describes while it waits; its admission turns them into drafts.
CREATE TABLE applicant_product (
  application_id CHAR(32) CHARACTER SET ascii NOT NULL,
  gtin CHAR(14) CHARACTER SET ascii NOT NULL,
  name VARCHAR(200) NOT NULL,
  description TEXT NOT NULL,
  PRIMARY KEY (application_id, gtin),
  CONSTRAINT applicant_product_of FOREIGN KEY (application_id) REFERENCES application (id) ON DELETE CASCADE
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
