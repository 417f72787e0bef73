package com.jitrace.app.supply.receiving;

import com.jitrace.app.text.Texts;

/**
 * How far the sample of a lot has come.
 *
 * @param lot its number, or "" if its maker gave none
 * @param stopped whether too many parts have failed, and no administrator has lifted the hold since
 */
public record LotSample(String lot, int sampleSize, int acceptanceNumber, int measured, int failed, boolean stopped) {
    /** For the clerk. */
    public String in(Texts texts) {
        String name = lot.isEmpty() ? texts.say("receiving.lot.unnumbered") : texts.say("receiving.lot.numbered", lot);
        String figures = texts.say("receiving.lot.sample", name, measured, sampleSize, failed, acceptanceNumber);
        return stopped ? figures + texts.betweenSentences() + texts.say("receiving.lot.stopped") : figures;
    }
}
