package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.event.DomainEvent;
import java.util.List;

/**
 * An entry that concerns this organisation is in a certified block. The type of the event is "entry." and the act, like "entry.ship".
 *
 * @param entry batch id, colon, index
 * @param author the party that signed it
 * @param to the addressee of a shipment or an authorisation, or ""
 * @param subject the id of the party, licence, product, authorisation, batch, lot or unit that it is about, or ""
 * @param items how many of its items this organisation may see
 * @param ranges the first {@value #RANGES_MAX} ranges of those items, like "7F3KQ/0-99"
 */
public record EntryCertifiedEvent(
        String entry,
        String act,
        long height,
        long blockTime,
        String author,
        String to,
        String subject,
        long items,
        List<String> ranges)
        implements DomainEvent {
    public static final int RANGES_MAX = 100;

    @Override
    public String type() {
        return "entry." + act;
    }

    @Override
    public String key() {
        return entry;
    }
}
