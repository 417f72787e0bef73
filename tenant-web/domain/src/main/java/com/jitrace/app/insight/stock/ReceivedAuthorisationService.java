package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Lists what brands allow the signed-in organisation. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ReceivedAuthorisationService {
    /** An authorisation with the names of its brand and its products. */
    public record Right(String brand, CertifiedAuthorisation authorisation, List<String> products) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final CurrentUser user;
    private final ProductRepository productRepository;

    @Inject
    ReceivedAuthorisationService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            CurrentUser user,
            ProductRepository productRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.user = user;
        this.productRepository = productRepository;
    }

    public List<Right> all() {
        OrganisationId self = user.required().organisation();
        List<CertifiedAuthorisation> given = databases.inTransaction(self, readModelQueries::authorisations);
        List<Right> all = new ArrayList<>();
        for (Party party : organisationDirectory.parties(self, PartyScope.NOT_DECLINED)) {
            String brand = organisationDirectory
                    .find(party.tenant())
                    .map(Organisation::name)
                    .orElse("");
            all.addAll(databases.inTransaction(
                    party.tenant(),
                    () -> given.stream()
                            .filter(one -> one.toParty().equals(party.id()))
                            .map(one -> new Right(
                                    brand,
                                    one,
                                    productRepository.names(one.products().stream()
                                            .map(ProductId::new)
                                            .toList())))
                            .toList()));
        }
        return all;
    }
}
