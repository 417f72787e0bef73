package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.goods.adoption.AdoptionQueries;
import com.jitrace.app.goods.adoption.SerialPermitRepository;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.movement.PartnerGoodsQueries;
import com.jitrace.app.goods.serial.Makers;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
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
class MappingContexts {
    private final Databases databases;
    private final Organisations organisations;
    private final FindingEventGoods finding;
    private final Partners partners;
    private final ReadModelQueries readModelQueries;
    private final PartnerGoodsQueries partnerGoods;
    private final SiteRepository siteRepository;
    private final OutsideCustomerRepository outsideCustomerRepository;
    private final AdoptionQueries adoptionQueries;
    private final SerialPermitRepository serialPermitRepository;
    private final ProductRepository productRepository;

    @Inject
    MappingContexts(
            Databases databases,
            Organisations organisations,
            FindingEventGoods finding,
            Partners partners,
            ReadModelQueries readModelQueries,
            PartnerGoodsQueries partnerGoods,
            SiteRepository siteRepository,
            OutsideCustomerRepository outsideCustomerRepository,
            AdoptionQueries adoptionQueries,
            SerialPermitRepository serialPermitRepository,
            ProductRepository productRepository) {
        this.partnerGoods = partnerGoods;
        this.databases = databases;
        this.organisations = organisations;
        this.finding = finding;
        this.partners = partners;
        this.readModelQueries = readModelQueries;
        this.siteRepository = siteRepository;
        this.outsideCustomerRepository = outsideCustomerRepository;
        this.adoptionQueries = adoptionQueries;
        this.serialPermitRepository = serialPermitRepository;
        this.productRepository = productRepository;
    }

    MappingContext open(OrganisationId self, StepPlan plan, DocumentOutline outline, long now) {
        TradeDirectory directory =
                new TradeDirectory(siteRepository, productRepository, databases, organisations, partners, self);
        BrandSerials serials = BrandSerials.read(
                adoptionQueries,
                serialPermitRepository,
                databases,
                directory.brands().stream()
                        .flatMap(brand -> organisations.find(brand).stream())
                        .toList());
        Map<String, Boolean> routes = new HashMap<>();
        Map<String, Boolean> silent = new HashMap<>();
        return new MappingContext(
                self,
                plan,
                directory,
                finding.of(self, outline, serials, plan),
                item -> databases.readOnly(item.brand(), () -> readModelQueries.state(item.ref(), item.index())),
                new Makers(databases.readOnly(self, readModelQueries::authorisations), now),
                Set.copyOf(databases.readOnly(self, () -> outsideCustomerRepository.all())),
                (brand, to) -> routes.computeIfAbsent(
                        brand.value() + to,
                        route -> partners.mayShip(
                                organisations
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
