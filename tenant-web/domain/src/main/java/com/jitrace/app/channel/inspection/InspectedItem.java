package com.jitrace.app.channel.inspection;

import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the record says of a code that a seller offers.
 *
 * @param item empty unless the brand issued the code, and for a salesperson
 * @param line its holder and shipment; a salesperson gets it only for their own dealers
 */
public record InspectedItem(
        String scanned, Sign sign, String product, Optional<CheckedItem> item, Optional<CaseItemGroup> line) {
    /** The gravest thing that is known. The REST API uses the names; the key of the text is {@code visit.sign.<name>}. */
    public enum Sign {
        FITS,
        NOT_ISSUED,
        /** It says nothing until a search has found its item. */
        HIDDEN_CODE,
        RECALLED,
        LOST,
        NOT_FOR_SALE,
        COPIED,
        OPENED,
        SOLD,
        EXPIRED,
        TESTER,
        PART,
        OUTSIDE,
        NOT_SHIPPED,
        ENDED_PARTNER,
        /** The territory has only a part of the place that was named. */
        PLACE_TOO_WIDE
    }

    /** @param place any area, or "" */
    static Sign sign(Verdict verdict, CheckedItem item, String place) {
        if (verdict.state() == VerdictState.RECALLED) {
            return Sign.RECALLED;
        } else if (verdict.state() == VerdictState.STOLEN || item.way().isGone()) {
            return Sign.LOST;
        } else if (verdict.answerTo(Verdict.Question.HISTORY) == Verdict.Answer.DIFFERS) {
            return Sign.COPIED;
        } else if (verdict.unsealing().isPresent()) {
            return Sign.OPENED;
        } else if (item.way().mark() == GoodsMarkKind.TESTER) {
            return Sign.TESTER;
        } else if (item.stage().equals(ItemState.CONSUMED)) {
            return Sign.PART;
        }
        CheckLocation location = CheckLocation.named(place);
        boolean tooWide = item.way().needsCity(location) || item.way().needsCounty(location);
        return switch (item.concern(location)) {
            case NONE -> verdict.label().isExpired() ? Sign.EXPIRED : tooWide ? Sign.PLACE_TOO_WIDE : Sign.FITS;
            case NOT_SHIPPED -> Sign.NOT_SHIPPED;
            case LOST, MISSING -> Sign.LOST;
            case NOT_RELEASED, CANCELLED -> Sign.NOT_FOR_SALE;
            case SOLD -> Sign.SOLD;
            case OUTSIDE -> Sign.OUTSIDE;
            case ENDED_PARTNER -> Sign.ENDED_PARTNER;
        };
    }

    /** Without what names another dealer: the holder and the shipment unless the holder is one of these, and always the sender. */
    InspectedItem forSalesperson(List<PartnerDirectoryEntry> dealers) {
        boolean own = item.filter(known -> dealers.stream()
                        .anyMatch(dealer -> dealer.party().equals(known.way().holder())))
                .isPresent();
        return new InspectedItem(
                scanned,
                sign,
                product,
                Optional.empty(),
                line.filter(any -> own).map(CaseItemGroup::withoutSender));
    }

    /** Testers and the parts of sets are on honest shelves too. */
    public boolean isSuspect() {
        return !Set.of(Sign.FITS, Sign.TESTER, Sign.PART, Sign.HIDDEN_CODE, Sign.PLACE_TOO_WIDE)
                .contains(sign);
    }

    InspectedItem withLine(Optional<CaseItemGroup> found) {
        return new InspectedItem(scanned, sign, product, item, found);
    }

    /** To whom it was shipped and when, or "" for a code that is not the brand's. */
    public String shipment(Texts text) {
        return line.map(known -> known.shipment().equals(CaseItemGroup.Shipment.NONE)
                        ? text.say("visit.not-shipped")
                        : text.say(
                                "visit.shipped",
                                known.holder(),
                                known.shipment().in(text)))
                .orElse(product.isEmpty() ? "" : text.say("visit.not-your-dealer"));
    }
}
