package com.jitrace.app.governance.territory;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.table.FieldFault;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sets, moves and lists the territories of a brand's partners. */
@ApplicationScoped
public class TerritoryService {
    private static final int NOTES_PER_DECISION_MAX = 500;

    public sealed interface Outcome {}

    /** @param submissions rows of the brand's outbox */
    public record Moved(List<Long> submissions) implements Outcome {}

    /** Nothing was changed. */
    public record NotMoved(List<FieldFault> faults) implements Outcome {
        NotMoved(String field, String key, Object... arguments) {
            this(List.of(FieldFault.of(field, key, arguments)));
        }
    }

    /** It is no partner of the brand. */
    public record UnknownPartner() implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final TerritoryRepository rows;
    private final Outbox outbox;
    private final CommitmentFactory commitmentFactory;
    private final ReadModelQueries readModelQueries;
    private final ChainRulesVersion rules;
    private final TerritoryQueries territoryQueries;
    private final CommitmentOpeningRepository commitmentOpeningRepository;
    private final PartnerLookup partnerLookup;
    private final EventPublisher eventPublisher;

    @Inject
    TerritoryService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            TerritoryRepository rows,
            Outbox outbox,
            CommitmentFactory commitmentFactory,
            ReadModelQueries readModelQueries,
            ChainRulesVersion rules,
            TerritoryQueries territoryQueries,
            CommitmentOpeningRepository commitmentOpeningRepository,
            PartnerLookup partnerLookup,
            EventPublisher eventPublisher) {
        this.eventPublisher = eventPublisher;
        this.partnerLookup = partnerLookup;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.rows = rows;
        this.outbox = outbox;
        this.commitmentFactory = commitmentFactory;
        this.readModelQueries = readModelQueries;
        this.rules = rules;
        this.territoryQueries = territoryQueries;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    /**
     * Keeps the cities and counties that an authorisation cannot name. Call it before the authorisation is added to an outbox, so that it is never in
     * force without them. The caller has checked the permission.
     */
    public void narrow(OrganisationId brand, AuthoriseStatement authorisation, Set<String> areas) {
        if (areas.stream().anyMatch(AdministrativeDivisions::known)) {
            Party own = organisationDirectory.ownParty(brand).orElseThrow();
            databases.inTransaction(brand, () -> narrowAll(own, List.of(new TerritoryGrant(authorisation, areas))));
        }
    }

    /** The same for many, in the caller's transaction on the brand's database. Returns the rows of their notes in the outbox. */
    public List<Long> narrowAll(Party brand, List<TerritoryGrant> grants) {
        List<TerritoryDecision> narrower = grants.stream()
                .filter(grant -> grant.areas().stream().anyMatch(AdministrativeDivisions::known))
                .map(TerritoryGrant::row)
                .toList();
        List<Long> submissions = new ArrayList<>();
        for (int from = 0; from < narrower.size(); from += NOTES_PER_DECISION_MAX) {
            store(brand, narrower.subList(from, Math.min(narrower.size(), from + NOTES_PER_DECISION_MAX)))
                    .ifPresent(submissions::add);
        }
        return submissions;
    }

    /** Those of all partners of the signed-in brand, by party. */
    @Allowed(Role.BRAND_ADMIN)
    public Map<PartyId, PartnerTerritory> all() {
        return unitOfWork.readOnly(() -> territoryQueries.byParty(readModelQueries.authorisations()));
    }

    /** Whether a move is refused, because a distributor has authorised the partner for other regions. */
    public static boolean liesBeyondDistributor(PartnerTerritory territory, Set<String> areas, long now) {
        return liesBeyondDistributor(TerritoryMove.of(territory, areas, now, now));
    }

    private static boolean liesBeyondDistributor(List<TerritoryMove> moves) {
        return moves.stream()
                .anyMatch(move -> move.isBelowDistributor() && move.kept().isEmpty());
    }

    /**
     * Gives a partner another territory for all its products. In other regions it gets a new authorisation with the same terms.
     *
     * @param from milliseconds since 1970, or empty for now; at the earliest, the beginning of the present territory counts
     */
    @Allowed(Role.BRAND_ADMIN)
    public Outcome move(PartyId party, String places, Optional<Long> from) {
        OrganisationId self = unitOfWork.user().organisation();
        if (!partnerLookup.isPartner(self, party)) {
            return new UnknownPartner();
        }
        TerritoryInput typed = TerritoryInput.read("places", places);
        Optional<String> unknown = typed.areas().stream()
                .filter(area -> !area.equals("*") && !AreaHierarchy.known(area) && !AdministrativeDivisions.known(area))
                .findFirst();
        if (typed.isBlank()) {
            return new NotMoved("places", "tiers.no-places");
        } else if (!typed.faults().isEmpty()) {
            return new NotMoved(typed.faults());
        } else if (unknown.isPresent()) {
            return new NotMoved("places", "tiers.place-bad", unknown.get());
        }
        Party brand = organisationDirectory.ownParty(self).orElseThrow();
        return unitOfWork.inTransaction(() -> move(brand, party, typed.areas(), from));
    }

    private Outcome move(Party brand, PartyId party, Set<String> areas, Optional<Long> from) {
        List<TerritoryDecision> earlier = rows.of(party);
        List<CertifiedAuthorisation> given = readModelQueries.authorisationsOf(party);
        List<TerritoryMove> moves = TerritoryMove.of(
                PartnerTerritory.of(given, earlier), areas, from.orElse(unitOfWork.now()), unitOfWork.now());
        if (moves.isEmpty()) {
            return new NotMoved("from", "territory.not-authorised");
        } else if (liesBeyondDistributor(moves)) {
            return new NotMoved("places", "territory.beyond-distributor");
        }
        List<TerritoryDecision> pending = earlier.stream()
                .filter(row -> given.stream().noneMatch(one -> one.id().equals(row.authorisation())))
                .toList();
        List<Long> submissions = new ArrayList<>();
        for (TerritoryMove move : moves) {
            String id = move.kept().map(CertifiedAuthorisation::id).orElseGet(unitOfWork::newId);
            if (move.kept().isEmpty()) {
                submissions.add(outbox.add(
                        brand.organisation(),
                        brand.id(),
                        "authorise",
                        unitOfWork.user(),
                        List.of(move.newAuthorisation(id))));
            }
            store(brand, List.of(move.row(id, pending))).ifPresent(submissions::add);
        }
        if (from.isPresent() && from.get() < unitOfWork.now()) {
            eventPublisher.publish(new TerritoryBackdatedEvent(
                    unitOfWork.newId(),
                    party.value(),
                    List.copyOf(areas),
                    moves.getFirst().from()));
        }
        return new Moved(submissions);
    }

    /** Returns the row of their notes in the outbox. */
    private Optional<Long> store(Party brand, List<TerritoryDecision> added) {
        Optional<Anchor> anchor = anchor(brand, added);
        long now = unitOfWork.now();
        List<TerritoryRepository.NewRow> stored = new ArrayList<>();
        for (TerritoryDecision row : added) {
            stored.add(new TerritoryRepository.NewRow(
                    row,
                    row.replaces().isEmpty() ? 0 : Math.max(now, row.from()) + PartnerTerritory.OLD_STOCK.toMillis(),
                    anchor.map(noted -> noted.commitments().get(stored.size())).orElse("")));
        }
        rows.add(stored, unitOfWork.user().accountId(), now);
        return anchor.map(Anchor::submission);
    }

    /** A partner's territories, the latest first. Empty unless it is a partner of the signed-in brand, or the signed-in partner itself. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR, Role.DISTRIBUTOR, Role.SUPPLIER})
    public Optional<List<TerritoryPeriod>> periods(PartyId party) {
        return brandOf(party)
                .map(brand -> databases.readOnly(
                        brand, () -> PartnerTerritory.of(readModelQueries.authorisationsOf(party), rows.of(party))))
                .map(territory -> territory.periods().stream()
                        .sorted(Comparator.comparingLong(TerritoryPeriod::from).reversed())
                        .toList());
    }

    private Optional<OrganisationId> brandOf(PartyId party) {
        OrganisationId self = unitOfWork.user().organisation();
        if (partnerLookup.isPartner(self, party)) {
            return Optional.of(self);
        }
        return Optional.of(party)
                .filter(id -> id.value().matches("[0-9a-f]{32}"))
                .flatMap(organisationDirectory::partyById)
                .filter(found ->
                        found.organisation().equals(self) && !found.tenant().equals(self))
                .map(Party::tenant);
    }

    /** @param commitments one for each territory, in their order */
    private record Anchor(List<String> commitments, long submission) {}

    /** Empty before rules 4. The note is a decision of its own, because a brand's own key signs nothing that its browser cannot show. */
    private Optional<Anchor> anchor(Party brand, List<TerritoryDecision> decisions) {
        if (!rules.haveNotes()) {
            return Optional.empty();
        }
        List<CommitmentOpening> openings = decisions.stream()
                .map(row -> commitmentFactory.commitTo(CanonicalJson.EMPTY
                        .with("areas", row.areas().stream().sorted().toList())
                        .with("auth", row.authorisation())
                        .with("from", row.from())
                        .with("replaces", row.replaces().stream().sorted().toList())
                        .with("t", "territory")
                        .with("to", row.party().value())))
                .toList();
        commitmentOpeningRepository.insertMissing(openings);
        List<String> noted =
                openings.stream().map(CommitmentOpening::commitment).toList();
        return Optional.of(new Anchor(
                noted,
                outbox.addAgain(
                        brand.organisation(),
                        brand.id(),
                        noted.stream()
                                .<Statement>map(DocumentCommitmentStatement::new)
                                .toList())));
    }
}
