package com.jitrace.app.organisation.site;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.Locale;

/**
 * A place where an organisation keeps or sells goods.
 *
 * @param party "" for the organisation's own site; in a brand's list the partner that runs it
 * @param region ISO 3166-2; of an online shop the one from which it ships
 * @param gln GS1 Global Location Number, or ""
 * @param link https address, or ""
 * @param editable false when another organisation keeps its data
 */
public record Site(
        String id,
        PartyId party,
        Kind kind,
        String name,
        String region,
        String city,
        String gln,
        String link,
        boolean closed,
        boolean editable) {
    public enum Kind {
        WAREHOUSE,
        SHOP,
        ONLINE_SHOP
    }

    /** Whether consumers can buy there. */
    public boolean sells() {
        return kind != Kind.WAREHOUSE && !closed;
    }

    /** What tells it from the other sites of its organisation. */
    String key() {
        return String.join(" ", party.value(), region, SpellingNormaliser.plain(city), SpellingNormaliser.plain(name))
                .toLowerCase(Locale.ROOT);
    }

    Site withId(String other) {
        return new Site(other, party, kind, name, region, city, gln, link, closed, editable);
    }

    Site withCity(String other) {
        return new Site(id, party, kind, name, region, other, gln, link, closed, editable);
    }

    /** As the partner sees a site that its brand listed. */
    Site seenByItsPartner() {
        return new Site(id, PartyId.NONE, kind, name, region, city, gln, link, closed, false);
    }

    /** As a brand keeps the own shop of this partner. */
    Site copiedFor(PartyId partner) {
        return new Site(id, partner, kind, name, region, city, gln, link, false, false);
    }
}
