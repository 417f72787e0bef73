-- The rows of a file that may have hidden codes, encrypted with the organisation's key; its content is then ''.
ALTER TABLE file_import ADD COLUMN sealed_content MEDIUMBLOB NULL;
