package com.jitrace.app.organisation.tenancy;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.ConfusableNames;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/** The organisations of the platform and their parties on the chain. */
@ApplicationScoped
public class OrganisationDirectory {

    private static final long KNOWN_MAX = 10_000;
    private static final Duration PARTNER_KEPT = Duration.ofMinutes(1);
    private static final Duration BRAND_KEPT = Duration.ofDays(365);

    /** An organisation that acts for a brand. */
    private record Acting(OrganisationId organisation, OrganisationId tenant) {}

    private final Databases databases;
    private final DatabaseCreator databaseCreator;
    private final PartyScopeFilter filter;
    private final Clock clock;
    private final RandomGenerator random;

    /** Every verdict needs organisations and parties, so they are cached once found. Only a partner can change. */
    private final Cache<OrganisationId, Organisation> known = Caffeine.newBuilder()
            .expireAfter(Expiry.creating((OrganisationId id, Organisation one) ->
                    one.kind() == Organisation.Kind.PARTNER ? PARTNER_KEPT : BRAND_KEPT))
            .maximumSize(KNOWN_MAX)
            .build();

    private final Cache<Acting, Party> knownParties =
            Caffeine.newBuilder().maximumSize(KNOWN_MAX).build();

    private final Cache<PartyId, Party> partiesById =
            Caffeine.newBuilder().maximumSize(KNOWN_MAX).build();
    private final OrganisationRepository organisationRepository;
    private final Session session;

    @Inject
    OrganisationDirectory(
            Databases databases,
            DatabaseCreator databaseCreator,
            PartyScopeFilter filter,
            Clock clock,
            RandomGenerator random,
            OrganisationRepository organisationRepository,
            Session session) {
        this.filter = filter;
        this.databases = databases;
        this.databaseCreator = databaseCreator;
        this.clock = clock;
        this.random = random;
        this.organisationRepository = organisationRepository;
        this.session = session;
    }

    /**
     * Creates the organisation's database and then its row, so that every organisation in the table has its own tables. It can be repeated for the
     * same name and kind, and throws for another kind.
     */
    public Organisation register(Organisation.Kind kind, String name, @Nullable String domain, String prefixes) {
        Organisation organisation =
                named(name).orElseGet(() -> new Organisation(prepare(), kind, name, domain, prefixes, clock.millis()));
        if (organisation.kind() != kind) {
            throw new IllegalArgumentException("an organisation of another kind has the name " + name);
        }
        return databases.inControlTransaction(() -> selectNamed(name).orElseGet(() -> {
            session.persist(organisation);
            return organisation;
        }));
    }

    /** Creates a partner organisation; empty when the name is taken, also by a request at the same time. */
    public Optional<Organisation> registerNewPartner(String name) {
        Organisation partner = new Organisation(prepare(), Organisation.Kind.PARTNER, name, null, "", clock.millis());
        Optional<Organisation> registered = databases.inControlTransaction(() -> {
            // requests take turns at the oldest row
            Sql.of("SELECT id FROM organisation ORDER BY created_at, id LIMIT 1 FOR UPDATE")
                    .texts(session);
            if (selectNamed(name).isPresent()) {
                return Optional.empty();
            }
            session.persist(partner);
            return Optional.of(partner);
        });
        if (registered.isEmpty()) {
            discardPrepared(partner.id());
        }
        return registered;
    }

    /** Creates a partner for which {@link #prepare} was called; repeatable. The name gets a suffix, so that it occupies nobody's. */
    public Organisation admitPartner(OrganisationId id, String name) {
        return databases.inControlTransaction(() -> Optional.ofNullable(session.find(Organisation.class, id.value()))
                .orElseGet(() -> {
                    Organisation partner =
                            new Organisation(id, Organisation.Kind.PARTNER, name, null, "", clock.millis());
                    partner.freeName();
                    session.persist(partner);
                    return partner;
                }));
    }

    /** Creates an id and a database for an organisation that is to be admitted later. */
    public OrganisationId prepare() {
        OrganisationId id = OrganisationId.random(random);
        databaseCreator.create(id);
        return id;
    }

    /** Drops the database that {@link #prepare} made, unless its organisation was admitted; repeatable. */
    public void discardPrepared(OrganisationId id) {
        databaseCreator.discardUnused(id);
    }

    /** Admits a brand for which {@link #prepare} was called, or that was a partner, with its own party; repeatable. */
    public void admit(OrganisationId id, NewBrand who, PartyId partyId) {
        databases.inControlTransaction(() -> {
            Organisation before = session.find(Organisation.class, id.value());
            selectNamed(who.name())
                    .filter(other -> other.kind() == Organisation.Kind.PARTNER
                            && !other.id().equals(id))
                    .ifPresent(Organisation::freeName);
            session.flush();
            if (before != null && before.kind() == Organisation.Kind.PARTNER) {
                before.becomeBrand(who);
                Sql.of("UPDATE organisation SET paying_brand = NULL WHERE id = ?", id.value())
                        .execute(session);
            } else if (before == null) {
                session.persist(new Organisation(
                                id, Organisation.Kind.BRAND, who.name(), who.domain(), who.prefixes(), clock.millis())
                        .proved(who.provedBy(), who.provedAt()));
                session.flush();
            }
            return true;
        });
        known.invalidate(id);
        party(id, id, "brand", partyId);
    }

    /** The party with this id; creates it if it does not exist. */
    public Party party(OrganisationId organisation, OrganisationId tenant, String kind, PartyId partyId) {
        return databases.inControlTransaction(() -> selectParty(organisation, tenant)
                .orElseGet(() -> {
                    organisationRepository.chargeTo(organisation, tenant);
                    Party added = new Party(partyId, organisation, tenant, kind);
                    session.persist(added);
                    return added;
                }));
    }

    /** An organisation whose name can be confused with this one (Unicode TS 39). */
    public Optional<Organisation> lookalike(String name) {
        return all().stream()
                .filter(known -> ConfusableNames.confusable(known.name(), name))
                .findFirst();
    }

    private Optional<Organisation> selectNamed(String name) {
        return session.createQuery("from Organisation o where o.name = :name", Organisation.class)
                .setParameter("name", name)
                .uniqueResultOptional();
    }

    /** The party as which an organisation acts for a brand; the first call creates it with a random id. */
    public Party party(OrganisationId organisation, OrganisationId tenant, String kind) {
        return party(
                organisation,
                tenant,
                kind,
                new PartyId(OrganisationId.random(random).value()));
    }

    /** Whose share of threads and storage the organisation uses: its own, unless it is a partner. Empty until a brand has asked for that partner. */
    public Optional<OrganisationId> payingBrand(OrganisationId organisation) {
        Sql query = Sql.of(
                "SELECT COALESCE(paying_brand, id) AS payer FROM organisation WHERE id = ? AND (kind <> 'PARTNER' OR paying_brand IS NOT NULL)",
                organisation.value());
        return databases.readOnlyControl(() -> query.first(session, row -> new OrganisationId(row.getString("payer"))));
    }

    /** The party as which an organisation acts for a brand, if it has one within the scope. */
    public Optional<Party> findParty(OrganisationId organisation, OrganisationId tenant, PartyScope scope) {
        return filter.within(scope, findParty(organisation, tenant).stream().toList()).stream()
                .findFirst();
    }

    /** Empty unless the operators have admitted the organisation as a brand. */
    public Optional<Party> ownParty(OrganisationId brand) {
        return findParty(brand, brand);
    }

    private Optional<Party> findParty(OrganisationId organisation, OrganisationId tenant) {
        Acting acting = new Acting(organisation, tenant);
        Optional<Party> found = Optional.ofNullable(knownParties.getIfPresent(acting))
                .or(() -> databases.inControlTransaction(() -> selectParty(organisation, tenant)));
        found.ifPresent(party -> knownParties.put(acting, party));
        return found;
    }

    /** The brand's own party; throws when the operators have not admitted the brand. */
    public PartyId brandParty(OrganisationId brand) {
        return ownParty(brand)
                .orElseThrow(() -> new IllegalStateException("the operator has not admitted this brand yet"))
                .id();
    }

    private Optional<Party> selectParty(OrganisationId organisation, OrganisationId tenant) {
        return session.createQuery(
                        "from Party p where p.organisationId = :organisation and p.tenantId = :tenant", Party.class)
                .setParameter("organisation", organisation.value())
                .setParameter("tenant", tenant.value())
                .uniqueResultOptional();
    }

    /** By their ids. */
    public List<Party> parties(OrganisationId organisation, PartyScope scope) {
        return filter.within(scope, parties(organisation));
    }

    /** The ids under which records name this organisation. They lead to no brand. */
    public List<PartyId> partyIds(OrganisationId organisation) {
        return parties(organisation, PartyScope.NOT_DECLINED).stream()
                .map(Party::id)
                .toList();
    }

    private List<Party> parties(OrganisationId organisation) {
        return databases.readOnlyControl(() -> session.createQuery(
                        "from Party p where p.organisationId = :organisation order by p.id", Party.class)
                .setParameter("organisation", organisation.value())
                .list());
    }

    public Optional<Party> partyById(PartyId id) {
        Optional<Party> found = Optional.ofNullable(partiesById.getIfPresent(id))
                .or(() ->
                        databases.readOnlyControl(() -> Optional.ofNullable(session.find(Party.class, Sql.ascii(id)))));
        found.ifPresent(party -> partiesById.put(id, party));
        return found;
    }

    public List<Organisation> all() {
        return databases.inControlTransaction(
                () -> session.createQuery("from Organisation o order by o.createdAt, o.id", Organisation.class)
                        .list());
    }

    /** The brands whose GS1 prefixes, separated by blanks, pass the test; the oldest first. */
    public List<Organisation> withPrefixes(Predicate<String> test) {
        return databases
                .inControlTransaction(() -> Sql.of(
                                "SELECT id, prefixes FROM organisation WHERE prefixes <> '' ORDER BY created_at, id")
                        .list(session, row -> Map.entry(row.getString("id"), row.getString("prefixes"))))
                .stream()
                .filter(brand -> test.test(brand.getValue()))
                .flatMap(brand -> find(new OrganisationId(brand.getKey())).stream())
                .toList();
    }

    public Optional<Organisation> find(OrganisationId id) {
        Optional<Organisation> found = Optional.ofNullable(known.getIfPresent(id))
                .or(() -> databases.inControlTransaction(
                        () -> Optional.ofNullable(session.find(Organisation.class, id.value()))));
        found.ifPresent(organisation -> known.put(id, organisation));
        return found;
    }

    public Optional<Organisation> named(String name) {
        return databases.inControlTransaction(() -> selectNamed(name));
    }

    /** Whether the organisation has left the platform: no one works for it any more. */
    public boolean hasEnded(OrganisationId id) {
        return databases.inControlTransaction(() -> organisationRepository.hasEnded(id));
    }

    public long count() {
        return databases.inControlTransaction(
                () -> Sql.of("SELECT COUNT(*) FROM organisation").number(session));
    }
}
