// The assembly bench: a scanner ends each code with Enter, which leads from the item to its parts instead of sending the form.
(() => {
  'use strict';
  const item = document.getElementById('f:item');
  const parts = document.getElementById('f:parts');
  const toParts = () => {
    if (parts.value && !parts.value.endsWith('\n')) parts.value += '\n';
    parts.focus();
    parts.setSelectionRange(parts.value.length, parts.value.length);
  };
  item.addEventListener('keydown', event => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    toParts();
  });
  if (document.activeElement !== document.body) return;
  if (item.value) toParts(); else item.focus();
})();
