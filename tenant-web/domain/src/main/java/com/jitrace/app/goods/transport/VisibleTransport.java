package com.jitrace.app.goods.transport;

import com.jitrace.app.organisation.tenancy.OrganisationId;

/**
 * A transport that the signed-in organisation may see.
 *
 * @param party as which it takes part
 * @param asForwarder whether it only carries the goods, and so neither sees them nor changes the transport
 */
public record VisibleTransport(OrganisationId brand, Transport transport, String party, boolean asForwarder) {}
