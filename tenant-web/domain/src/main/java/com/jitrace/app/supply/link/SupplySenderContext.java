package com.jitrace.app.supply.link;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.function.Supplier;

/** Lets the work on a supply run in the name of the person who sent it. It goes on if that account ends, because the goods have left. */
@ApplicationScoped
class SupplySenderContext {
    private final OrganisationDirectory organisationDirectory;
    private final CurrentUser user;
    private final RequestContextController requests;

    @Inject
    SupplySenderContext(
            OrganisationDirectory organisationDirectory, CurrentUser user, RequestContextController requests) {
        this.organisationDirectory = organisationDirectory;
        this.user = user;
        this.requests = requests;
    }

    Party party(SupplyShipment shipment) {
        return organisationDirectory.partyById(shipment.getParty()).orElseThrow();
    }

    <T> T runAs(SupplyShipment shipment, Supplier<T> work) {
        Organisation sender =
                organisationDirectory.find(party(shipment).organisation()).orElseThrow();
        boolean opened = requests.activate();
        try {
            user.actAs(
                    new SignedInUser(
                            shipment.getSentBy(),
                            sender.id().value(),
                            shipment.getSentByName(),
                            sender.name(),
                            Set.of(Role.SUPPLIER)),
                    UserActionChannel.ACCEPTED_JOB);
            return work.get();
        } finally {
            if (opened) {
                requests.deactivate();
            }
        }
    }
}
