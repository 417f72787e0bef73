// Puts decisions into the user's language. A reason is a code if the page decided, and { code } if the server did.
const SIGNS = { ACCEPT: '✓', QUARANTINE: '!', REJECT: '✗', MEASURE: '?', SAMPLED: '?' };

const reasonCode = reason => reason.code || reason;
const sign = result => SIGNS[result.decision];
const awaitsSample = result =>
  Boolean(result.sample && result.measure) || (result.reasons?.length === 1 && reasonCode(result.reasons[0]) === 'SAMPLE_IN_UNIT');

/** Writes the unit at the end of a text as a drawing does. */
const asDrawn = text =>
  text
    .replace(/(^| )\{Shore([A-D])}$/, '$1Shore $2')
    .replace(/(^| )Cel$/, '$1°C')
    .replace(/(^| )\[degF]$/, '$1°F')
    .replace(/(^| )([umkMG]?)Ohm$/, '$1$2Ω')
    .replace(/(^| )u(m|Ω)$/, '$1µ$2');

export function createWording(words, codeOf) {
  const format = (key, ...values) => words[key].replace(/\{(\d)}/g, (_, index) => values[index]);
  const reasonText = code => words[`reason.${code}`] || code;
  const heading = result => words[`decision.${awaitsSample(result) ? 'SAMPLE_DUE' : result.decision}`];

  /** Of a link, people know the code that is printed beside it. */
  const printedCode = scanned => (scanned.includes('://') && codeOf(scanned)) || scanned;

  /** The server writes 7F3KQ/11-19, and people count from 1. */
  function itemNames(name) {
    const fromOne = index => (Number(index) + 1).toLocaleString('en');
    return name.replace(/^(\w{5})\/(\d+)(?:-(\d+))?$/, (_, batch, first, last) =>
      format(last ? 'items' : 'item', batch, fromOne(first), fromOne(last)),
    );
  }

  function title(scan, result) {
    const code = scan.code === result.item ? itemNames(scan.code) : printedCode(scan.code);
    return [result.product, code].filter(Boolean).join(' · ');
  }

  function unitSentences({ parts, reasons, troubles, measure, decision, sample }) {
    // The pieces of such a box have no labels, so their numbers would tell the clerk nothing.
    if (sample && (measure || sample.stopped)) return [format('unit-parts', parts)];
    if (sample && decision === 'ACCEPT' && troubles.length) return [format('unit-parts', parts), words['live.keep-out']];
    const ofWholeUnit = reasons.filter(reason => !troubles.some(trouble => trouble.reasons.includes(reason.code)));
    return [
      format('unit-parts', parts),
      ...ofWholeUnit.map(reason => words[`unit.${reason.code}`] || reasonText(reason.code)),
      ...troubles.map(trouble => `${itemNames(trouble.items)}: ${trouble.reasons.map(reasonText).join(' ')}`),
    ];
  }

  function deviationSentence({ by, name, found, expected }) {
    return format(`finding.${by}${found ? '' : '-missing'}`, name, asDrawn(found), asDrawn(expected));
  }

  function sentences(result) {
    return [
      ...(result.say ? [result.say] : []),
      ...(result.unit ? unitSentences(result) : (result.reasons || []).map(reasonCode).map(reasonText)),
      ...(result.ruleTexts ?? []),
      ...(result.deviations || []).map(deviationSentence),
      ...(result.unit && result.measure ? [words['live.next-piece']] : []),
      ...(result.keyboard ? [words.keyboard] : []),
      ...(result.sample ? [result.sample.text] : []),
      ...(result.toMeasure ? [format('live.to-measure', result.toMeasure)] : []),
    ];
  }

  /** A part's record, with its codes in words. */
  const record = onRecord => onRecord && { ...onRecord, entered: words[`entered.${onRecord.entered}`] };

  return { format, record, sign, heading, title, sentences, printedCode, asDrawn, awaitsSample };
}
