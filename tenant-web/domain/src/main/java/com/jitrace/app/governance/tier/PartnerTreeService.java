package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import com.jitrace.app.sync.readmodel.PartnerStockQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists partners as a tree: all of them for a brand, and for a distributor those below it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class PartnerTreeService {
    /**
     * A partner.
     *
     * @param parent the party above it, or ""
     * @param level 1 for the caller's own partners
     * @param regions of its authorisations that have not ended; none when the partnership is over
     * @param territory its areas at present, down to cities and counties
     * @param items that it holds or expects; only a brand sees them, others get 0
     * @param opened further items that are with it on record, but count as sold
     * @param joined whether it has an account
     * @param parentName "" unless the parent is in the same list
     * @param details only a brand sees them
     */
    public record TierRow(
            PartyId party,
            String name,
            String brand,
            String parent,
            int level,
            List<String> regions,
            List<String> territory,
            boolean admitsOthers,
            long sites,
            long items,
            long opened,
            boolean joined,
            Receipts receipts,
            PartnershipState state,
            boolean ofOwnBrand,
            boolean readsCodes,
            String parentName,
            PartnerDetails details) {
        public boolean isAuthorised() {
            return !regions.isEmpty();
        }
    }

    /** Whether a partner records what it receives. */
    public enum Receipts {
        RECORDED,
        NONE_SO_FAR,
        /** The brand has said that it records nothing. */
        NOT_EXPECTED
    }

    /** The partners of one brand that the caller sees. */
    private record Channel(OrganisationId brand, boolean isOwn, PartyId top, PartnerDirectory directory) {
        Stream<Member> members(Stream<PartnerDirectoryEntry> entries) {
            return entries.map(entry -> new Member(this, entry));
        }
    }

    private record Member(Channel channel, PartnerDirectoryEntry entry) {}

    private static final Set<String> SORTABLE = Set.of("partner", "number", "salesperson", "sites", "stock");

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final ReadModelQueries readModelQueries;
    private final PartnershipService partnershipService;
    private final DeliveryStateQueries deliveryStateQueries;
    private final TerritoryQueries territoryQueries;
    private final PartnerStatisticsQueries partnerStatisticsQueries;
    private final PartnershipRepository partnershipRepository;
    private final PartnerStockQueries partnerStockQueries;

    @Inject
    PartnerTreeService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            ReadModelQueries readModelQueries,
            PartnershipService partnershipService,
            DeliveryStateQueries deliveryStateQueries,
            TerritoryQueries territoryQueries,
            PartnerStatisticsQueries partnerStatisticsQueries,
            PartnershipRepository partnershipRepository,
            PartnerStockQueries partnerStockQueries) {
        this.partnershipService = partnershipService;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.readModelQueries = readModelQueries;
        this.deliveryStateQueries = deliveryStateQueries;
        this.territoryQueries = territoryQueries;
        this.partnerStatisticsQueries = partnerStatisticsQueries;
        this.partnershipRepository = partnershipRepository;
        this.partnerStockQueries = partnerStockQueries;
    }

    /** Each partner is followed by its own. */
    public List<TierRow> all() {
        return rows(channels().stream()
                .flatMap(channel -> channel.members(channel.directory().below(channel.top()).stream())));
    }

    /** Only those that have a partner above or below them, in the same order. */
    public List<TierRow> inTiers() {
        return rows(channels().stream()
                .filter(channel -> channel.directory().hasTiers())
                .flatMap(channel -> channel.members(channel.directory().below(channel.top()).stream()
                        .filter(entry -> !entry.parent().equals(channel.top())
                                || channel.directory().hasPartnersBelow(entry.party())))));
    }

    /** One partner, then all below it; empty if it is not in the caller's list. */
    public List<TierRow> branch(PartyId party) {
        return rows(channels().stream()
                .flatMap(channel -> channel.members(channel.directory().find(party).stream()
                        .flatMap(
                                entry -> Stream.concat(Stream.of(entry), channel.directory().below(party).stream())))));
    }

    /** By name, unless the query says otherwise. It searches names and details. */
    public ListRows<TierRow> page(ListQuery query) {
        List<Channel> channels = channels();
        if (channels.size() == 1 && query.text().isEmpty() && !SORTABLE.contains(query.sort())) {
            Channel only = channels.getFirst();
            return ListRows.of(only.directory().all(), query, SORTABLE).load(entries -> rows(only, entries));
        }
        List<Member> found = channels.stream()
                .flatMap(channel -> channel.members(channel.directory().search(query.text())))
                .toList();
        List<Member> sorted = sorted(found, query.sort(), channels);
        return ListRows.of(
                        query.descending() && SORTABLE.contains(query.sort()) ? sorted.reversed() : sorted,
                        query,
                        SORTABLE)
                .load(this::rowsOf);
    }

    private List<Member> sorted(List<Member> members, String column, List<Channel> channels) {
        return switch (column) {
            case "partner" ->
                PartnerDirectory.sorted(members, one -> one.entry().name());
            case "number" ->
                PartnerDirectory.sorted(members, one -> one.entry().details().number());
            case "salesperson" ->
                PartnerDirectory.sorted(members, one -> one.entry().details().salesperson());
            case "sites" -> bySum(members, channels, partnerStatisticsQueries::siteCounts);
            case "stock" ->
                bySum(members, channels.stream().filter(Channel::isOwn).toList(), partnerStockQueries::itemsByHolder);
            default -> members;
        };
    }

    private List<Member> bySum(List<Member> members, List<Channel> channels, Supplier<Map<PartyId, Long>> query) {
        Map<PartyId, Long> sums = new HashMap<>();
        channels.forEach(channel -> sums.putAll(databases.readOnly(channel.brand(), query)));
        return members.stream()
                .sorted(Comparator.comparingLong(
                        one -> sums.getOrDefault(one.entry().party(), 0L)))
                .toList();
    }

    private List<Channel> channels() {
        OrganisationId self = unitOfWork.user().organisation();
        return partnershipService.lasting(self).stream()
                .filter(party ->
                        !party.tenant().equals(self) || unitOfWork.user().has(Role.BRAND_ADMIN))
                .map(party -> party.tenant().equals(self)
                        ? new Channel(self, true, PartyId.NONE, partnerLookup.directory(self))
                        : new Channel(
                                party.tenant(),
                                false,
                                party.id(),
                                partnerLookup.directory(party.tenant()).partOf(party.id())))
                .toList();
    }

    /** Whether this partner of the brand has an account. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public boolean hasJoined(PartyId party) {
        return joined(unitOfWork.user().organisation(), List.of(party)).getOrDefault(party, 0L) > 0;
    }

    /** For each of these parties that has an organisation: 1 if that has an account, else 0. */
    private Map<PartyId, Long> joined(OrganisationId brand, List<PartyId> parties) {
        return databases.inControlTransaction(() -> partnerStatisticsQueries.joined(brand, parties));
    }

    /** The items that lie with partners whose authorisations have all ended. */
    @Allowed(Role.BRAND_ADMIN)
    public long strandedItems() {
        return unitOfWork.inTransaction(() -> partnerStatisticsQueries.strandedItems(unitOfWork.now()));
    }

    private List<TierRow> rows(Stream<Member> members) {
        return ListRows.of(members.toList(), ListQuery.FIRST_PAGE.upTo(Integer.MAX_VALUE))
                .load(this::rowsOf)
                .rows();
    }

    private List<TierRow> rowsOf(List<Member> members) {
        Map<PartyId, TierRow> byParty = new HashMap<>();
        members.stream()
                .collect(Collectors.groupingBy(Member::channel, Collectors.mapping(Member::entry, Collectors.toList())))
                .forEach((channel, entries) -> rows(channel, entries).forEach(row -> byParty.put(row.party(), row)));
        return members.stream()
                .map(one -> Objects.requireNonNull(byParty.get(one.entry().party())))
                .toList();
    }

    private List<TierRow> rows(Channel channel, List<PartnerDirectoryEntry> entries) {
        List<PartyId> parties =
                entries.stream().map(PartnerDirectoryEntry::party).toList();
        String brand = organisationDirectory
                .find(channel.brand())
                .map(Organisation::name)
                .orElse("");
        Map<PartyId, Long> joined = joined(channel.brand(), parties);
        Function<PartyId, PartnershipState> states = partnershipService.states(parties);
        long now = unitOfWork.now();
        return databases.inTransaction(channel.brand(), () -> {
            List<CertifiedAuthorisation> given = readModelQueries.authorisationsOfAny(Identifier.values(parties));
            Map<PartyId, List<CertifiedAuthorisation>> lasting = given.stream()
                    .filter(auth -> auth.lasts(now))
                    .collect(Collectors.groupingBy(CertifiedAuthorisation::toParty));
            Map<PartyId, PartnerTerritory> territories = territoryQueries.byParty(given);
            Map<PartyId, Long> sites = partnerStatisticsQueries.siteCountsOf(parties);
            Map<PartyId, Long> items = channel.isOwn() ? partnerStockQueries.itemsHeldBy(parties) : Map.of();
            Map<PartyId, Long> opened = channel.isOwn() ? partnerStockQueries.openedHeldBy(parties) : Map.of();
            Function<PartyId, Receipts> receipts = receipts(parties);
            Set<String> codeReaders = partnershipRepository.codeReadersAmong(parties);
            return entries.stream()
                    .map(entry -> {
                        PartyId party = entry.party();
                        List<CertifiedAuthorisation> own = lasting.getOrDefault(party, List.of());
                        // a listed partner has no offer to accept
                        boolean listed = !joined.containsKey(party) && states.apply(party) == PartnershipState.OFFERED;
                        return new TierRow(
                                party,
                                entry.name(),
                                brand,
                                entry.parent().value(),
                                channel.directory().level(entry),
                                own.stream()
                                        .flatMap(auth -> auth.regions().stream())
                                        .distinct()
                                        .sorted()
                                        .toList(),
                                territories
                                        .getOrDefault(party, PartnerTerritory.NONE)
                                        .lasting(now),
                                own.stream().anyMatch(auth -> auth.acts().contains("authorise")),
                                sites.getOrDefault(party, 0L),
                                items.getOrDefault(party, 0L),
                                opened.getOrDefault(party, 0L),
                                joined.getOrDefault(party, 0L) > 0,
                                receipts.apply(party),
                                listed ? PartnershipState.ACTIVE : states.apply(party),
                                channel.isOwn(),
                                codeReaders.contains(party.value()),
                                channel.directory()
                                        .find(entry.parent())
                                        .map(PartnerDirectoryEntry::name)
                                        .orElse(""),
                                entry.details());
                    })
                    .toList();
        });
    }

    private Function<PartyId, Receipts> receipts(List<PartyId> parties) {
        Set<PartyId> calledSilent = partnershipRepository.calledSilentAmong(parties);
        Set<PartyId> silent = deliveryStateQueries.silentAmong(parties);
        return party -> calledSilent.contains(party)
                ? Receipts.NOT_EXPECTED
                : silent.contains(party) ? Receipts.NONE_SO_FAR : Receipts.RECORDED;
    }
}
