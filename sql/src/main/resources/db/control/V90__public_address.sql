-- The address in printed labels, under which owners' browsers keep their keys; '' until the installation has one.
CREATE TABLE public_address (
  id TINYINT NOT NULL PRIMARY KEY,
  url VARCHAR(300) NOT NULL
);
INSERT INTO public_address (id, url) VALUES (1, '');
