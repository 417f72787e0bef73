package com.jitrace.app.goods.transport;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;

/**
 * A transport that the signed-in organisation may see.
 *
 * @param party as which it takes part
 * @param asForwarder whether it only carries the goods, and so neither sees them nor changes the transport
 * @param asBrand whether the goods are its own
 */
public record VisibleTransport(
        OrganisationId brand, Transport transport, PartyId party, boolean asForwarder, boolean asBrand) {
    /** Whether it may loosen or end the watch. Where the opener is not known, sender and receiver both may. */
    public boolean ownsWatch() {
        return asBrand
                || (!asForwarder
                        && (transport.openedBy().isEmpty()
                                || transport.openedBy().equals(party.value())));
    }

    /** A forwarder that is a partner reports the positions, so replacing it would silence the watch. */
    public boolean mayChangeForwarder() {
        return ownsWatch() || (!asForwarder && transport.forwarder().isEmpty());
    }
}
