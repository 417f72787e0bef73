// Shows the server's answer to a scan, unless it only confirms what the page decided without a network.

export function createServerAnswers({ words, wording, answer, measureForm }) {
  /** What to show, or null if there is nothing new. */
  function news({ local }, result) {
    if (result.goodSample) return { decision: 'SAMPLED', product: result.product, say: words['live.sample-good'] };
    if (local?.decision === 'ACCEPT' && result.decision !== 'ACCEPT') return { ...result, say: words['live.refused-after'] };
    return !local || local.decision !== result.decision ? result : null;
  }

  return function showServerAnswer(scan, result) {
    const shown = news(scan, result);
    if (!shown) return;
    answer.show(scan, shown);
    if (scan.local && !wording.awaitsSample(scan.local)) answer.count(scan.local.decision, -1);
    if (result.measure && !measureForm.isOpen()) measureForm.open(scan, result.measure, Boolean(result.unit));
  };
}
