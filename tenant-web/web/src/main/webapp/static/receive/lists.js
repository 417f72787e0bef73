// Draws the lists below the answer: errands, scans that wait to be sent, and scans that the server has.

export function createLists({ words, wording, onPutAside }) {
  function row(scan, result, standing) {
    const line = element('li', '', result.decision);
    const decision = element('b', `${wording.sign(result)} ${wording.heading(result)}`);
    const title = element('span', wording.title(scan, result), 'code');
    const reasons = element('span', wording.sentences(result).join(' '));
    line.append(decision, ' ', title, ' ', reasons, ' ', element('i', standing));
    return line;
  }

  function answeredRow(scan) {
    const accepted = scan.decision === 'ACCEPT';
    const refused = scan.standing === 'REFUSED';
    const result = scan.goodSample ? { decision: 'SAMPLED', product: scan.product } : scan;
    const line = row(scan, result, accepted || refused ? words[`standing.${scan.standing}`] : '');
    if (refused || scan.reasons.some(reason => reason.code === 'ACCEPTED_OFFLINE')) line.classList.add('alarm');
    if (accepted) line.append(' ', putAsideButton(scan));
    return line;
  }

  function putAsideButton(scan) {
    const button = element('button', words['put-aside'], 'ui-button quiet tiny');
    button.type = 'button';
    button.addEventListener('click', () => onPutAside(scan));
    return button;
  }

  function errandRow({ errand, product, code }) {
    const line = element('li', '', 'QUARANTINE');
    line.append(element('b', words[`errand.${errand}`]), ` ${product} `, element('span', code, 'code'));
    return line;
  }

  return {
    drawPending(oldestFirst) {
      const decided = oldestFirst.filter(scan => scan.local).reverse();
      document.getElementById('pending').replaceChildren(...decided.map(scan => row(scan, scan.local, '')));
    },
    drawScans(scans) {
      // The pieces of a box's sample would bury the decisions; the gate's history has them.
      const shown = scans.filter(scan => !(scan.unit && scan.measured && scan.reasons.some(reason => reason.code === 'SAMPLE_IN_UNIT')));
      document.getElementById('scans').replaceChildren(...shown.map(answeredRow));
    },
    drawErrands(errands) {
      const section = document.getElementById('errands');
      section.hidden = !errands.length;
      section.querySelector('ol').replaceChildren(...errands.map(errandRow));
    },
  };
}

function element(name, text, className) {
  const created = document.createElement(name);
  if (text) created.textContent = text;
  if (className) created.className = className;
  return created;
}
