package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.serial.AuthorisedProducers;
import com.jitrace.app.goods.serial.SerialGuessability;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Decides for which products the signed-in user may adopt serials: the brand's own, or those that it makes with the brand's permit. */
@ApplicationScoped
class SerialAdoptionRights {
    /**
     * @param issuer the brand's user in whose name the codes are issued
     * @param partner its party, or "" for the brand itself
     * @param mayStateRandom an administrator does, in person or by the permit
     */
    record Right(Product product, SignedInUser issuer, PartyId partner, boolean mayStateRandom) {
        OrganisationId brand() {
            return issuer.organisation();
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ProductCatalogue productCatalogue;
    private final ReadModelQueries readModelQueries;
    private final AccountService accountService;
    private final SerialAdoptionPermitRepository serialAdoptionPermitRepository;
    private final SerialAdoptionRepository serialAdoptionRepository;

    @Inject
    SerialAdoptionRights(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ProductCatalogue productCatalogue,
            ReadModelQueries readModelQueries,
            AccountService accountService,
            SerialAdoptionPermitRepository serialAdoptionPermitRepository,
            SerialAdoptionRepository serialAdoptionRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.productCatalogue = productCatalogue;
        this.readModelQueries = readModelQueries;
        this.accountService = accountService;
        this.serialAdoptionPermitRepository = serialAdoptionPermitRepository;
        this.serialAdoptionRepository = serialAdoptionRepository;
    }

    /** A brand's catalogue takes only GTINs under its own prefixes. Throws {@link AdoptionRefusedException}. */
    Right of(String gtin) {
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.ACTIVE_OR_OFFERED).stream()
                .flatMap(party ->
                        productCatalogue.withGtin(party.tenant(), gtin).flatMap(product -> of(party, product)).stream())
                .findFirst()
                .orElseThrow(() -> new AdoptionRefusedException(0, "serials.not-yours"));
    }

    private Optional<Right> of(Party party, Product product) {
        SignedInUser who = unitOfWork.user();
        Optional<SerialAdoptionPermit> permit =
                databases.readOnly(party.tenant(), () -> serialAdoptionPermitRepository.find(product.gtin()));
        boolean random = permit.filter(one -> !one.guessable()).isPresent();
        if (party.tenant().equals(who.organisation())) {
            return Optional.of(new Right(product, who, PartyId.NONE, random || who.has(Role.BRAND_ADMIN)))
                    .filter(own -> who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER));
        }
        AuthorisedProducers makers = new AuthorisedProducers(
                databases.readOnly(party.tenant(), readModelQueries::authorisations), unitOfWork.now());
        return permit.filter(one -> makers.makes(party.id(), product.id()))
                .flatMap(one -> accountService.byId(one.grantedBy()))
                .map(granter -> new Right(product, granter, party.id(), random));
    }

    /** Call it with the brand's database open. Throws {@link AdoptionRefusedException}. */
    void requireAllowed(Right right, SerialListOptions form, SerialGuessability spread, int count) {
        String gtin = right.product().gtin();
        if (form.random() && !right.mayStateRandom()) {
            throw new AdoptionRefusedException(0, "serials.random-by-administrator");
        } else if (form.random() && !spread.looksRandom(serialAdoptionRepository.countUnguessable(gtin))) {
            throw new AdoptionRefusedException(
                    0, SerialAdoptionService.NOT_RANDOM, right.product().name());
        } else if (!right.partner().isEmpty()) {
            long left = serialAdoptionPermitRepository
                            .find(gtin)
                            .map(SerialAdoptionPermit::partnerSerialsMax)
                            .orElse(0L)
                    - serialAdoptionRepository.countOfPartners(gtin);
            if (count > left) {
                throw new AdoptionRefusedException(0, "serials.partner-limit", Math.max(0, left));
            }
        }
    }

    /** An inner code registers its item, so nobody may be able to guess one. Call it with the brand's database open. */
    void requireUnguessable(Right right, SerialGuessability innerCodes) {
        if (!right.mayStateRandom()) {
            throw new AdoptionRefusedException(0, "serials.random-by-administrator");
        } else if (!innerCodes.looksRandom(
                serialAdoptionRepository.countUnguessable(right.product().gtin()))) {
            throw new AdoptionRefusedException(0, "serials.inner-guessable");
        }
    }
}
