// Runs in a page after axe-core, and gives it findViolations() for the class Accessibility.
/* global axe */
(() => {
  const STANDARDS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
  const REPEATS_MAX = 5;
  const OF_CONTRAST = ['color', 'fontSize', 'fontWeight', 'textShadow', 'backgroundColor', 'backgroundImage', 'opacity'];

  // Contrast is half of axe's work. A text is not measured again if one has passed that has the same styles, as do all its ancestors.
  // That overlooks a background from a sibling, so the full size measures each text.
  const styles = new Map();
  const passed = new Set();
  let measuresEachText = false;
  const stylesOf = element => {
    if (!element) return '';
    if (!styles.has(element)) {
      const computed = getComputedStyle(element);
      // an element outside the flow can lie on any background
      const place = ['absolute', 'fixed'].includes(computed.position) ? JSON.stringify(element.getBoundingClientRect()) : '';
      styles.set(element, [stylesOf(element.parentElement), place, ...OF_CONTRAST.map(name => computed[name])].join());
    }
    return styles.get(element);
  };
  const measure = axe._audit.checks['color-contrast'].evaluate;
  function measureOnce(element, ...more) {
    if (!measuresEachText && passed.has(stylesOf(element))) return true;
    const result = measure.call(this, element, ...more);
    if (result === true && axe.commons.dom.isVisibleOnScreen(element)) passed.add(stylesOf(element));
    return result;
  }
  axe.configure({ checks: [{ id: 'color-contrast', evaluate: measureOnce }] });

  // Findings are checked again if the page replaced a part meanwhile, because axe then measures elements that are gone.
  window.findViolations = async eachText => {
    measuresEachText = eachText;
    for (let repeatsLeft = REPEATS_MAX; ; repeatsLeft--) {
      styles.clear();
      passed.clear();
      const parts = [...document.querySelectorAll('[data-live]')];
      const { violations } = await axe.run({ runOnly: STANDARDS, resultTypes: ['violations'], iframes: false });
      // a link that is half scrolled under the sticky header counts as too small
      if (repeatsLeft && scrollY && violations.some(rule => rule.id === 'target-size')) scrollTo(0, 0);
      else if (!violations.length || !repeatsLeft || parts.every(part => part.isConnected))
        return violations.map(rule => `${rule.id} ${rule.nodes[0].html}`);
    }
  };
})();
