package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.ItemNumberRange;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/**
 * A manufacturer's quality notice as sent to one supplier.
 *
 * @param party the supplier's
 * @param partner the name of the other side
 * @param items this supplier's share of the goods, like "7F3KQ/0-99, 7F3KQ/120"
 * @param lots the supplier's own numbers for them, or ""
 * @param files those of the notice that suppliers may read, and that of the answer
 * @param due the day by which the answer is wanted, UTC
 */
public record QualityClaimView(
        String id,
        PartyId party,
        String partner,
        String part,
        String items,
        String lots,
        DefectAndRemedyText fault,
        LocalDate due,
        State state,
        Reply reply,
        List<QualityNoticeFile> files) {

    /** It is settled when the manufacturer closes the notice. */
    public enum State {
        SENT,
        READ,
        ACCEPTED,
        DECLINED,
        SETTLED
    }

    /** How an answer came: from the supplier's account, by its link, or entered by the manufacturer. */
    public enum Via {
        ACCOUNT,
        LINK,
        ENTERED
    }

    /** What the supplier did last, and when; words and name are "" until it answers. */
    public record Reply(State state, String words, CorrectiveMeasures measures, String byName, Via via, long at) {}

    public boolean awaitsAnswer() {
        return state == State.SENT || state == State.READ;
    }

    /** Also if the manufacturer has entered an answer, which either side can correct. */
    public boolean isAnswerable() {
        return awaitsAnswer() || (state != State.SETTLED && reply.via() == Via.ENTERED);
    }

    public int count() {
        return pieces().count();
    }

    ItemSet pieces() {
        return ItemSet.of(Stream.of(items.split(", "))
                .flatMap(name -> ItemNumberRange.read(name).stream())
                .toList());
    }

    QualityClaimView withItems(String others) {
        return new QualityClaimView(id, party, partner, part, others, lots, fault, due, state, reply, files);
    }

    boolean hasFile(String hash) {
        return files.stream().anyMatch(file -> file.hash().equals(hash));
    }
}
