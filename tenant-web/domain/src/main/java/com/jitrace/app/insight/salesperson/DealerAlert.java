package com.jitrace.app.insight.salesperson;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.channel.alert.AlertWording;
import com.jitrace.app.text.Texts;

/** An open alert about a dealer, in words and without the rest of its case. */
public record DealerAlert(
        String dealer, String title, String sentence, String goods, AlertStrength strength, long changedAt) {
    static DealerAlert of(Alert alert, Texts texts) {
        AlertWording wording = new AlertWording(alert, texts);
        AlertKind kind = alert.finding().kind();
        // the seller of a visit may be a colleague's dealer, and its shelf may have had that dealer's goods
        boolean visit = kind == AlertKind.SHOP_VISIT || kind == AlertKind.TEST_PURCHASE;
        return new DealerAlert(
                alert.partnerName(),
                wording.title(),
                visit
                        ? texts.say(
                                "dealers.seen-at-seller",
                                alert.finding().extent().places().size(),
                                wording.places())
                        : wording.sentence(),
                wording.goods(),
                alert.finding().strength(),
                alert.changedAt());
    }
}
