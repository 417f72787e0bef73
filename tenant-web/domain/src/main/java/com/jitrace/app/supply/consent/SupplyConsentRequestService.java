package com.jitrace.app.supply.consent;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.consent.SupplyConsent.SupplyConsentState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Brings to a maker what others want from it or have done with its goods. It acts for no user; call it outside transactions. */
@ApplicationScoped
public class SupplyConsentRequestService {
    private final Databases databases;
    private final SupplyConsentRepository consents;
    private final SupplyNameService names;
    private final EventPublisher eventPublisher;
    private final Clock clock;

    @Inject
    SupplyConsentRequestService(
            Databases databases,
            SupplyConsentRepository consents,
            SupplyNameService names,
            EventPublisher eventPublisher,
            Clock clock) {
        this.databases = databases;
        this.consents = consents;
        this.names = names;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
    }

    /**
     * The maker's decision; the first call asks for it.
     *
     * @param party the sender's at the customer
     * @param suppliedBefore whether it was supplied before consents were needed; asked only by the first call
     */
    public SupplyConsentState request(
            OrganisationId maker, PartyId party, ProductId productId, BooleanSupplier suppliedBefore) {
        String id = SupplyConsent.idOf(party, productId);
        Optional<SupplyConsent> known = databases.readOnly(maker, () -> consents.find(id));
        if (known.isPresent()) {
            return known.get().getState();
        }
        String summary = names.of(maker, party, productId).summary();
        boolean running = suppliedBefore.getAsBoolean();
        return databases.inTransaction(maker, () -> {
            SupplyConsentState first = running ? SupplyConsentState.UNCONFIRMED : SupplyConsentState.REQUESTED;
            consents.add(party, productId, first, clock.millis());
            eventPublisher.publish(new SupplyConsentChangedEvent(id, id, party.value(), first, summary));
            return consents.lock(id).orElseThrow().getState();
        });
    }

    /** After {@link #request}. */
    public void noteSupply(OrganisationId maker, PartyId party, ProductId productId) {
        databases.inTransaction(maker, () -> {
            consents.lock(SupplyConsent.idOf(party, productId)).orElseThrow().markSupplied();
            return true;
        });
    }

    /** Repeatable. */
    public void noteRecall(OrganisationId maker, PartyId party, ProductId productId, long recalledAt) {
        request(maker, party, productId, () -> true);
        String id = SupplyConsent.idOf(party, productId);
        String summary = names.of(maker, party, productId).summary();
        databases.inTransaction(maker, () -> {
            consents.lock(id).orElseThrow().markRecalled(recalledAt);
            eventPublisher.publish(new CustomerRecalledSuppliedItemsEvent(id, recalledAt, summary));
            return true;
        });
    }
}
