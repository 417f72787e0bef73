package com.jitrace.app.goods.movement;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * This organisation has reported sales of stopped goods. The event takes them to their brand, because the chain has no sale of recalled goods, and
 * knows none of the other stops.
 *
 * @param brand the id of its organisation
 */
public record StoppedGoodsSoldEvent(String brand, List<StoppedSale> sales) implements DomainEvent {
    public static final String TYPE = PRIVATE + "stopped-goods-sold";

    private static final int SALES_MAX = 1_000;

    /** As few events as the sales need. */
    static List<StoppedGoodsSoldEvent> of(OrganisationId brand, List<StoppedSale> sales) {
        List<StoppedGoodsSoldEvent> events = new ArrayList<>();
        for (int from = 0; from < sales.size(); from += SALES_MAX) {
            events.add(new StoppedGoodsSoldEvent(
                    brand.value(), sales.subList(from, Math.min(sales.size(), from + SALES_MAX))));
        }
        return events;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return Hash.over(sales.toString().getBytes(StandardCharsets.UTF_8)).hex();
    }
}
