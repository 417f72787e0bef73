package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.goods.adoption.AdoptedBatchQueries;
import com.jitrace.app.goods.adoption.SerialAdoptionPermitRepository;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.movement.PartnerGoodsQueries;
import com.jitrace.app.goods.serial.AuthorisedProducers;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Looks up the goods, places and partners that the events of a document name. */
@ApplicationScoped
class EpcisCaptureLookupFactory {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final EpcisGoodsFinder epcisGoodsFinder;
    private final PartnerLookup partnerLookup;
    private final ReadModelQueries readModelQueries;
    private final PartnerGoodsQueries partnerGoods;
    private final SiteRepository siteRepository;
    private final UnlistedCustomerGlnRepository unlistedCustomerGlnRepository;
    private final AdoptedBatchQueries adoptedBatchQueries;
    private final SerialAdoptionPermitRepository serialAdoptionPermitRepository;
    private final ProductRepository productRepository;

    @Inject
    EpcisCaptureLookupFactory(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            EpcisGoodsFinder epcisGoodsFinder,
            PartnerLookup partnerLookup,
            ReadModelQueries readModelQueries,
            PartnerGoodsQueries partnerGoods,
            SiteRepository siteRepository,
            UnlistedCustomerGlnRepository unlistedCustomerGlnRepository,
            AdoptedBatchQueries adoptedBatchQueries,
            SerialAdoptionPermitRepository serialAdoptionPermitRepository,
            ProductRepository productRepository) {
        this.partnerGoods = partnerGoods;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.epcisGoodsFinder = epcisGoodsFinder;
        this.partnerLookup = partnerLookup;
        this.readModelQueries = readModelQueries;
        this.siteRepository = siteRepository;
        this.unlistedCustomerGlnRepository = unlistedCustomerGlnRepository;
        this.adoptedBatchQueries = adoptedBatchQueries;
        this.serialAdoptionPermitRepository = serialAdoptionPermitRepository;
        this.productRepository = productRepository;
    }

    EpcisMappingContext open(OrganisationId self, EpcisStepPlan plan, EpcisDocumentOutline outline, long now) {
        GtinGlnDirectory directory = new GtinGlnDirectory(
                siteRepository, productRepository, databases, organisationDirectory, partnerLookup, self);
        BrandSerialSchemes serials = BrandSerialSchemes.read(
                adoptedBatchQueries,
                serialAdoptionPermitRepository,
                databases,
                directory.brands().stream()
                        .flatMap(brand -> organisationDirectory.find(brand).stream())
                        .toList());
        Map<String, Boolean> routes = new HashMap<>();
        Map<PartyId, Boolean> silent = new HashMap<>();
        return new EpcisMappingContext(
                self,
                plan,
                directory,
                epcisGoodsFinder.of(self, outline, serials, plan),
                item -> databases.readOnly(item.brand(), () -> readModelQueries.state(item.ref(), item.index())),
                new AuthorisedProducers(databases.readOnly(self, readModelQueries::authorisations), now),
                Set.copyOf(databases.readOnly(self, unlistedCustomerGlnRepository::all)),
                (brand, to) -> routes.computeIfAbsent(
                        brand.value() + to,
                        route -> partnerLookup.mayShip(
                                organisationDirectory
                                        .findParty(self, brand, PartyScope.NOT_DECLINED)
                                        .orElseThrow(),
                                to)),
                party -> silent.computeIfAbsent(
                        party,
                        one -> !databases
                                .readOnly(self, () -> partnerGoods.silentAmong(List.of(one)))
                                .isEmpty()));
    }
}
