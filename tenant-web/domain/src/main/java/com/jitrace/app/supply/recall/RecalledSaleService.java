package com.jitrace.app.supply.recall;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Predicate;

/** Tells sellers which recalled items they have sold, because only they know the buyers. A brand gets the sales that it has recorded for others too. */
@ApplicationScoped
public class RecalledSaleService {
    /** For each brand. */
    public static final int SALES_MAX = 5_000;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final RecalledSaleFinder queries;

    @Inject
    RecalledSaleService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            RecalledSaleFinder queries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.queries = queries;
    }

    /** Of other brands' goods, also after a partnership has ended. */
    @Allowed(Role.DISTRIBUTOR)
    public List<RecalledSale> asPartner() {
        return sales(party -> !party.tenant().equals(party.organisation()));
    }

    @Allowed(Role.BRAND_ADMIN)
    public List<RecalledSale> asBrand() {
        return sales(party -> party.tenant().equals(party.organisation()));
    }

    private List<RecalledSale> sales(Predicate<Party> wanted) {
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.NOT_DECLINED).stream()
                .filter(wanted)
                .flatMap(party ->
                        databases.readOnly(party.tenant(), () -> queries.recordedBy(party.id(), SALES_MAX)).stream())
                .toList();
    }
}
