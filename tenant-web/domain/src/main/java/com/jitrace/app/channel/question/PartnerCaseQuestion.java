package com.jitrace.app.channel.question;

import com.jitrace.app.channel.casefacts.AlertCaseItems;
import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.identifier.PartyId;
import java.util.List;

/**
 * A brand's question as its partner sees it. Times are milliseconds since 1970.
 *
 * @param party as which the partner works for that brand
 * @param answeredAt 0 while it is open
 */
public record PartnerCaseQuestion(
        String id,
        PartyId party,
        String brand,
        AskedGoods goods,
        String words,
        long askedAt,
        String answer,
        long answeredAt) {
    /**
     * What the question is about; "" and nothing when the brand sent only its words.
     *
     * @param items how many there are, of which {@code lines} may name fewer
     */
    public record AskedGoods(String product, String lot, int items, List<CaseItemGroup> lines) {
        static final AskedGoods NONE = new AskedGoods("", "", 0, List.of());

        public AskedGoods {
            lines = List.copyOf(lines);
        }

        public boolean hasUnits() {
            return new AlertCaseItems(lines, false).hasUnits();
        }

        public int unlisted() {
            return items - lines.stream().mapToInt(CaseItemGroup::count).sum();
        }
    }

    public boolean isOpen() {
        return answeredAt == 0;
    }
}
