package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.lot.LotRepository;

/**
 * Who carries a transport; each text may be "".
 *
 * @param partner the party of a forwarder that may add waypoints itself
 * @param name of a forwarder that is no partner
 */
public record Forwarding(String partner, String name, String trackingNumber, boolean byAir) {
    static final Forwarding UNKNOWN = new Forwarding("", "", "", false);
    static final int CHARACTERS_MAX = 80;

    public Forwarding {
        name = LotRepository.tidy(name);
        trackingNumber = LotRepository.tidy(trackingNumber);
    }
}
