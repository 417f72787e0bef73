package com.jitrace.app.goods.transport;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Finds transports for their sender, receiver, brand and forwarder, as long as the partnership lasts. Call it outside transactions. */
@ApplicationScoped
public class VisibleTransportQueries {
    private static final int BRANDS_CACHED_MAX = 20_000;

    private final Cache<String, OrganisationId> brands =
            Caffeine.newBuilder().maximumSize(BRANDS_CACHED_MAX).build();
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PartnershipService partnershipService;

    private final Session session;
    private final TransportRepository transportRepository;

    @Inject
    VisibleTransportQueries(
            UnitOfWork unitOfWork,
            Databases databases,
            PartnershipService partnershipService,
            Session session,
            TransportRepository transportRepository) {

        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.partnershipService = partnershipService;
        this.session = session;
        this.transportRepository = transportRepository;
    }

    /** A text that changes with the transport; "" for one that the organisation cannot see. */
    public String stamp(String id) {
        return find(id).map(found -> "/" + found.transport().hashCode()).orElse("");
    }

    Optional<VisibleTransport> find(String id) {
        return brandOf(id)
                .flatMap(brand ->
                        in(brand, ownParties(), Sql.of("id = ?", id), 1).findFirst());
    }

    /** The newest ones that have any of these items. */
    List<VisibleTransport> carrying(ItemSet items, int rowsMax) {
        return where(carrying(items, List.of()), rowsMax);
    }

    /** The newest ones that carry the load and had not ended by this time. */
    List<VisibleTransport> carrying(WaypointService.NamedLoad load, long time, int rowsMax) {
        return where(
                Sql.of(
                        "ends_at >= ? AND (tracking_number IN (?) OR ?)",
                        time,
                        load.trackingNumbers(),
                        carrying(load.items(), load.units())),
                rowsMax);
    }

    /** The newest ones that meet the condition, of all brands. */
    List<VisibleTransport> where(Sql condition, int rowsMax) {
        List<Party> own = ownParties();
        return brands(own)
                .flatMap(brand -> in(brand, own, condition, rowsMax))
                .sorted(Comparator.comparingLong(one -> -one.transport().createdAt()))
                .limit(rowsMax)
                .toList();
    }

    private record Listed(String id, long createdAt) {}

    ListRows<VisibleTransport> page(Sql condition, ListQuery query) {
        List<Party> own = ownParties();
        List<String> newestFirst = brands(own)
                .flatMap(brand -> databases
                        .readOnly(
                                brand,
                                () -> Sql.of(
                                                "SELECT id, created_at FROM transport WHERE ?",
                                                visible(brand, own, condition))
                                        .list(session, Listed.class))
                        .stream())
                .sorted(Comparator.comparingLong(Listed::createdAt)
                        .thenComparing(Listed::id)
                        .reversed())
                .map(Listed::id)
                .toList();
        return ListRows.byTime(newestFirst, query)
                .load(ids -> where(Sql.of("id IN (?)", ids), ids.size()).stream()
                        .sorted(Comparator.comparingInt(
                                one -> ids.indexOf(one.transport().id())))
                        .toList());
    }

    private Stream<OrganisationId> brands(List<Party> own) {
        List<String> carriedFor = databases.inControlTransaction(() -> Sql.of(
                        "SELECT DISTINCT brand_id FROM transport_brand WHERE forwarder IN (?)",
                        own.stream().map(Party::id).toList())
                .texts(session));
        return Stream.concat(
                        own.stream().map(Party::tenant), carriedFor.stream().map(OrganisationId::new))
                .distinct();
    }

    private static PartyId partyAt(OrganisationId brand, List<Party> own) {
        return own.stream()
                .filter(one -> one.tenant().equals(brand))
                .map(Party::id)
                .findFirst()
                .orElse(PartyId.NONE);
    }

    private Sql visible(OrganisationId brand, List<Party> own, Sql condition) {
        return condition.andIf(
                !brand.equals(unitOfWork.user().organisation()),
                "? IN (sender, receiver) OR forwarder IN (?)",
                partyAt(brand, own),
                own.stream().map(Party::id).toList());
    }

    List<Party> ownParties() {
        return partnershipService.lasting(unitOfWork.user().organisation());
    }

    private Stream<VisibleTransport> in(OrganisationId brand, List<Party> own, Sql condition, int rowsMax) {
        boolean isBrand = brand.equals(unitOfWork.user().organisation());
        PartyId party = partyAt(brand, own);
        Sql visible = visible(brand, own, condition);
        return databases
                .readOnly(
                        brand,
                        () -> transportRepository.where(
                                Sql.of("? ORDER BY created_at DESC, id DESC LIMIT ?", visible, rowsMax)))
                .stream()
                .map(one -> isBrand || party.equals(one.sender()) || party.equals(one.receiver())
                        ? new VisibleTransport(brand, one, party, false, isBrand)
                        : new VisibleTransport(brand, one, one.forwarder(), true, false));
    }

    /** Where the transport is stored; this checks no right. */
    Optional<OrganisationId> brandOf(String id) {
        if (id.isEmpty()) {
            return Optional.empty();
        }
        Optional<OrganisationId> found = Optional.ofNullable(brands.getIfPresent(id))
                .or(() -> databases.inControlTransaction(
                        () -> Sql.of("SELECT brand_id FROM transport_brand WHERE id = ?", Sql.ascii(id))
                                .first(session, row -> new OrganisationId(row.getString("brand_id")))));
        found.ifPresent(brand -> brands.put(id, brand));
        return found;
    }

    /** The condition for transports that have any of these items or units. */
    private static Sql carrying(ItemSet items, Collection<String> units) {
        List<Sql> ranges = Stream.concat(
                        Stream.of(Sql.of("unit IN (?)", units)),
                        items.stretches().stream()
                                .map(some -> Sql.of(
                                        "ref = ? AND first_index <= ? AND last_index >= ?",
                                        some.ref(),
                                        some.last(),
                                        some.first())))
                .toList();
        return Sql.of("id IN (SELECT transport_id FROM transport_item WHERE ?)", Sql.joined(" OR ", ranges));
    }
}
