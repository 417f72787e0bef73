package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.supply.part.PartNumber;
import com.jitrace.app.supply.part.SpecificationVersion;
import java.util.Set;

/**
 * The data that an organisation needs to register parts of one part number.
 *
 * @param party as which it acts for the manufacturer
 * @param own whether it is the manufacturer itself
 * @param specification the newest
 * @param batches references of the batches that it may use; empty for the manufacturer, which may use all of its own
 */
record PartRegistrationContext(
        OrganisationId manufacturer,
        Party party,
        boolean own,
        PartNumber number,
        SpecificationVersion specification,
        Set<BatchRef> batches) {
    PartRegistrationContext {
        batches = Set.copyOf(batches);
    }

    ProductId product() {
        return number.productId();
    }

    PartCommissioner.Role role() {
        return new PartCommissioner.Role(party, own, product());
    }

    boolean mayUse(BatchRef ref) {
        return own || batches.contains(ref);
    }
}
