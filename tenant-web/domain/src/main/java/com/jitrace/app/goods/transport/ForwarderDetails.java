package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.identifier.PartyId;

/**
 * Who carries a transport; each text may be "".
 *
 * @param partner the party of a forwarder that may add waypoints itself
 * @param name of a forwarder that is no partner
 */
public record ForwarderDetails(PartyId partner, String name, String trackingNumber, boolean byAir) {
    static final ForwarderDetails UNKNOWN = new ForwarderDetails(PartyId.NONE, "", "", false);
    static final int CHARACTERS_MAX = 80;

    public ForwarderDetails {
        name = LotRepository.tidy(name);
        trackingNumber = LotRepository.tidy(trackingNumber);
    }
}
