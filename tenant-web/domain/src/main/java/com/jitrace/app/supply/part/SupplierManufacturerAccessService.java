package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Function;

/** The way between a supplier and its manufacturers. Call it outside transactions. */
@ApplicationScoped
public class SupplierManufacturerAccessService {
    /**
     * A manufacturer of the signed-in supplier.
     *
     * @param party the supplier's own party there; only rows that name it may be read
     */
    public record Customer(OrganisationId id, String name, PartyId party, PartyId brandParty) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;

    private final CurrentUser user;

    @Inject
    SupplierManufacturerAccessService(
            Databases databases, OrganisationDirectory organisationDirectory, CurrentUser user) {

        this.databases = databases;
        this.organisationDirectory = organisationDirectory;

        this.user = user;
    }

    /** Runs the work in the database of each manufacturer of the signed-in supplier. */
    @Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.DISTRIBUTOR})
    public <T> List<T> each(Function<Customer, List<T>> work) {
        return organisationDirectory.parties(user.required().organisation(), PartyScope.NOT_DECLINED).stream()
                .filter(party -> !party.tenant().equals(party.organisation()))
                .map(party -> new Customer(
                        party.tenant(),
                        organisationDirectory.find(party.tenant()).orElseThrow().name(),
                        party.id(),
                        organisationDirectory.brandParty(party.tenant())))
                .flatMap(customer -> databases.inTransaction(customer.id(), () -> work.apply(customer)).stream())
                .toList();
    }
}
