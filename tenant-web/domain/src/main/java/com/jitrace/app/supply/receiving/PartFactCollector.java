package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.movement.MovementRules;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationCache;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects what the chain and the organisation know of a part. */
@ApplicationScoped
class PartFactCollector {
    private static final Set<String> ENDED = Set.of(ItemState.CANCELLED, ItemState.DESTROYED);

    /** Most part numbers of a unit that an answer names. */
    private static final int NAMES_MAX = 5;

    private final ProductCatalogue productCatalogue;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final LicenceAndAuthorisationCache licenceAndAuthorisationCache;
    private final MovementRules rules;
    private final Clock clock;
    private final PartMakerQueries partMakerQueries;
    private final CertifiedPartReader.Factory certifiedPartsFactory;
    private final GatePartStateRepository gatePartStateRepository;

    @Inject
    PartFactCollector(
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            LicenceAndAuthorisationCache licenceAndAuthorisationCache,
            MovementRules rules,
            ProductCatalogue productCatalogue,
            Clock clock,
            PartMakerQueries partMakerQueries,
            CertifiedPartReader.Factory certifiedPartsFactory,
            GatePartStateRepository gatePartStateRepository) {
        this.productCatalogue = productCatalogue;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.licenceAndAuthorisationCache = licenceAndAuthorisationCache;
        this.rules = rules;
        this.clock = clock;
        this.partMakerQueries = partMakerQueries;
        this.certifiedPartsFactory = certifiedPartsFactory;
        this.gatePartStateRepository = gatePartStateRepository;
    }

    /** The parties of an organisation. It reads the control database, so call it outside other transactions. */
    OrganisationParties self(OrganisationId organisation) {
        return new OrganisationParties(
                organisation,
                organisationDirectory.ownParty(organisation).map(Party::id).orElse(PartyId.NONE),
                Set.copyOf(organisationDirectory.partyIds(organisation)));
    }

    /** The first names of these part numbers, or "". Call it outside transactions. */
    String names(OrganisationId self, List<ProductId> products) {
        return products.isEmpty()
                ? ""
                : productCatalogue.cachedNames(self, products).stream()
                        .limit(NAMES_MAX)
                        .collect(Collectors.joining(", "));
    }

    /** What the rules for movements say of it. Call it outside transactions. */
    MovementRuleResult judge(OrganisationId self, GateMovement movement) {
        return organisationDirectory
                .ownParty(self)
                .map(brand -> rules.judge(self, movement.by(brand)))
                .orElse(MovementRuleResult.of(List.of()));
    }

    /** Only their first refusal. */
    Optional<MovementRefusal> refusal(OrganisationId self, GateMovement movement) {
        return judge(self, movement).refusals().stream().findFirst();
    }

    /** One part as it stands now; empty when the chain does not have it. */
    Optional<GatePartFacts> now(OrganisationParties self, BatchRef ref, int index) {
        long height = height();
        return gatePartStateRepository.complete(certified(self, ref, index), height).stream()
                .findFirst();
    }

    /** Height of this transaction's read model. Read it before the facts that {@link GatePartStateRepository#complete} completes. */
    long height() {
        return readModelQueries.cursor().height();
    }

    /** The certified facts about one part, or none. */
    List<GatePartFacts> certified(OrganisationParties self, BatchRef ref, int index) {
        return certified(
                self, Map.of(ref, List.of(new ItemStateRun(index, index, readModelQueries.state(ref, index)))));
    }

    /** The same for ascending runs, by batch. */
    List<GatePartFacts> certified(OrganisationParties self, Map<BatchRef, List<ItemStateRun>> runs) {
        CertifiedPartReader parts = certifiedPartsFactory.create(readModelQueries, authority(self), clock.millis());
        return runs.entrySet().stream()
                .flatMap(batch -> parts.of(batch.getKey(), batch.getValue()).stream())
                .toList();
    }

    /** Whether an authorised supplier has still to register or ship this part, or to list it again after it was sent back. */
    boolean lacksRecord(OrganisationParties self, GatePartFacts part) {
        if (part.facts().where() != GateScanFacts.Whereabouts.ELSEWHERE) {
            return false;
        }
        GatePartItem item = part.item();
        ItemState state = readModelQueries.state(item.ref(), item.index());
        return partMakerQueries
                .drawerOf(item.ref())
                .filter(maker -> authority(self).at(maker, "commission", item.product(), "", clock.millis()))
                .filter(maker -> state.status().equals(ItemState.ISSUED)
                        || (part.facts().authorisedThen() && isWithMaker(part, state, maker)))
                .isPresent();
    }

    private static boolean isWithMaker(GatePartFacts part, ItemState state, PartyId maker) {
        return state.status().equals(ItemState.RELEASED)
                && (part.entered()
                        ? state.addressee().equals(maker)
                        : state.custodian().equals(maker) && state.addressee().isEmpty());
    }

    private SupplierAuthorisation authority(OrganisationParties self) {
        return new SupplierAuthorisation(
                licenceAndAuthorisationCache
                        .at(self.organisation(), readModelQueries.cursor())
                        .authorisations()
                        .all(),
                self);
    }

    static GateScanFacts.Whereabouts whereabouts(OrganisationParties self, ItemState state) {
        if (ENDED.contains(state.status())) {
            return GateScanFacts.Whereabouts.ENDED;
        }
        if (state.status().equals(ItemState.CONSUMED)) {
            return GateScanFacts.Whereabouts.BUILT_IN;
        }
        if (self.isOwn(state.custodian()) && state.addressee().isEmpty()) {
            return GateScanFacts.Whereabouts.HERE;
        }
        if (!state.status().equals(ItemState.RELEASED) || !self.brandParty().equals(state.addressee())) {
            return GateScanFacts.Whereabouts.ELSEWHERE;
        }
        return state.unit().isEmpty() ? GateScanFacts.Whereabouts.ARRIVING : GateScanFacts.Whereabouts.ARRIVING_IN_UNIT;
    }
}
