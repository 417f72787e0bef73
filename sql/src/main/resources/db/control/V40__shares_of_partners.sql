-- The brand or distributor that asked; '' stands for the brand.
ALTER TABLE partner_request ADD COLUMN asked_by VARCHAR(32) CHARACTER SET ascii NOT NULL DEFAULT '';

UPDATE partner_request r JOIN account a ON a.id = r.created_by SET r.asked_by = a.organisation_id;

-- What each partner had stored after its last capture.
CREATE TABLE epcis_storage (
  organisation_id CHAR(32) CHARACTER SET ascii NOT NULL PRIMARY KEY,
  paying_brand CHAR(32) CHARACTER SET ascii NOT NULL,
  stored_characters BIGINT NOT NULL,
  KEY epcis_storage_of (paying_brand)
) DEFAULT CHARSET utf8mb4 COLLATE utf8mb4_unicode_ci;
