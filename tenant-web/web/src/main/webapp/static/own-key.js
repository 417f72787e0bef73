// Loads the page's modules from a plain script, because PrimeFaces changes the type of a module script.
import('/static/own-key/page.js').catch(error => {
  document.getElementById('key-failure').hidden = false;
  throw error;
});
