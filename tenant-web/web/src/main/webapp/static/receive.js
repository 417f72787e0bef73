// The gate's page where scripts run: one answer per scan without loading a page, the camera, and up to a minute without a network from a
// signed snapshot (docs/spec/documents.md). Nothing is called recorded before the server has answered.
//
// PrimeFaces spoils scripts of the type module, so this is a plain script that loads the modules in receive/. The page lists them with
// addresses that change with their content. They do not import each other, because the browser could then take one from its cache that
// belongs to another version; start.js connects them.
(async () => {
  'use strict';
  if (!crypto.subtle) await import('/static/digest.js');
  const links = [...document.querySelectorAll('link[data-gate-module]')];
  const modules = Object.assign({}, ...(await Promise.all(links.map(link => import(link.href)))));

  const page = document.querySelector('[data-gate]');
  if (page?.dataset.gate && document.getElementById('f')) modules.start(page, modules);
})();
