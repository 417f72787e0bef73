package com.jitrace.app.supply.purchasing;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.hold.BlockedPartFinder;
import com.jitrace.app.supply.part.SupplierManufacturerAccessService;
import com.jitrace.app.supply.receiving.GateScan;
import com.jitrace.app.supply.receiving.WaitingPartQueries;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.WhereaboutsQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.hibernate.Session;

/** Sums up each part number of each supplier. A piece counts for the supplier that drew its code. */
@ApplicationScoped
public class SupplierRatingQueries {
    /** Most pieces in a list of refused ones. */
    public static final int REFUSED_PIECES_MAX = 200;

    private static final Duration NEW_FOR = Duration.ofDays(7);
    /** Pieces of a part number that a manufacturer holds back or has recalled. */
    public record Stopped(String customer, String part, long held, long recalled) {}

    /** A piece that a gate keeps out or sent back, with the first reason against it. */
    public record RefusedPiece(
            BatchRef ref, int index, GateRefusalReason reason, List<SpecificationDeviation> findings) {}

    private record Piece(BatchRef ref, int index, List<SpecificationDeviation> findings) {
        RefusedPiece against(GateRefusalReason reason) {
            return new RefusedPiece(ref, index, reason, findings);
        }
    }

    private record Supply(PartyId party, String supplier, ProductId product, String part, List<BatchRef> refs) {
        String key() {
            return party + "-" + product;
        }
    }

    /**
     * @param heldAndNotRecalled with the scrapped ones, because scrapping a faulty lot does not excuse it
     * @param recalled the indices by batch
     */
    private record Blocked(long held, long heldAndNotRecalled, Map<BatchRef, BitSet> recalled, long inStock) {
        long recalledPieces() {
            return recalled.values().stream().mapToLong(BitSet::cardinality).sum();
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SupplierManufacturerAccessService supplierManufacturerAccessService;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final PartOrderService partOrderService;
    private final Session session;
    private final BlockedPartFinder.Factory blockedPartsFactory;
    private final WhereaboutsQueries whereaboutsQueries;
    private final WaitingPartQueries waitingPartQueries;

    @Inject
    SupplierRatingQueries(
            UnitOfWork unitOfWork,
            Databases databases,
            SupplierManufacturerAccessService supplierManufacturerAccessService,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            PartOrderService partOrderService,
            Session session,
            BlockedPartFinder.Factory blockedPartsFactory,
            WhereaboutsQueries whereaboutsQueries,
            WaitingPartQueries waitingPartQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.supplierManufacturerAccessService = supplierManufacturerAccessService;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.partOrderService = partOrderService;
        this.session = session;
        this.blockedPartsFactory = blockedPartsFactory;
        this.whereaboutsQueries = whereaboutsQueries;
        this.waitingPartQueries = waitingPartQueries;
    }

    /** By the names of part and supplier. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<SupplierRatingFigures> all() {
        OrganisationId self = unitOfWork.user().organisation();
        PartyId brand = organisationDirectory.ownParty(self).map(Party::id).orElse(PartyId.NONE);
        List<PartOrder> placed = partOrderService.placed();
        return databases.inTransaction(self, () -> {
            BlockedPartFinder marks = blockedPartsFactory.create(readModelQueries);
            return supplies(Sql.of("TRUE")).stream()
                    .map(supply -> {
                        Blocked blocked = blocked(marks, supply, brand);
                        return new SupplierRatingFigures(
                                supply.key(),
                                supply.supplier(),
                                supply.part(),
                                whereabouts(supply, brand, blocked),
                                quality(supply, blocked),
                                placed.stream()
                                        .filter(order -> order.key().party().equals(supply.party())
                                                && order.key().product().equals(supply.product()))
                                        .toList());
                    })
                    .toList();
        });
    }

    /** The pieces behind the number of refused ones, newest first; none for a key that this organisation does not have. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<RefusedPiece> refused(String key) {
        return unitOfWork.inTransaction(() -> Sql.of(
                        "SELECT p.ref, p.item_index, p.refused_for, p.findings FROM part_allotment a JOIN part_draw d ON d.allotment_id = a.id JOIN receiving_part p ON p.ref = d.ref"
                                + " WHERE CONCAT(a.party_id, '-', a.product_id) = ? AND p.state <> 'IN' AND p.refused_for <> '' ORDER BY p.changed_at DESC, p.ref, p.item_index LIMIT ?",
                        Sql.ascii(key),
                        REFUSED_PIECES_MAX)
                .list(
                        session,
                        row -> GateScan.reasons(row.getString("refused_for")).stream()
                                .filter(GateRefusalReason::isAgainstPart)
                                .findFirst()
                                .map(new Piece(
                                        new BatchRef(row.getString("ref")),
                                        row.getInt("item_index"),
                                        SpecificationDeviation.read(row.getString("findings")))::against))
                .stream()
                .flatMap(Optional::stream)
                .toList());
    }

    /** What the signed-in supplier's manufacturers hold back or have recalled of its parts. It is not told where they are. */
    @Allowed(Role.SUPPLIER)
    public List<Stopped> stopped() {
        return stopped(Sql.of("TRUE"));
    }

    /** Returns the stopped pieces of only those part numbers with a hold or recall of the last seven days. */
    @Allowed(Role.SUPPLIER)
    public List<Stopped> newlyStopped() {
        long since = unitOfWork.now() - NEW_FOR.toMillis();
        return stopped(Sql.of(
                "EXISTS (SELECT 1 FROM part_draw d, (SELECT target FROM part_hold WHERE placed_at > ? UNION ?) n"
                        + " WHERE d.allotment_id = a.id AND n.target IN (d.ref, a.product_id))",
                since,
                BatchLotAndProductQueries.recalledAfter(since)));
    }

    private List<Stopped> stopped(Sql wanted) {
        return supplierManufacturerAccessService.each(customer -> {
            BlockedPartFinder marks = blockedPartsFactory.create(readModelQueries);
            return supplies(Sql.of("a.party_id = ? AND ?", customer.party(), wanted)).stream()
                    .map(supply -> {
                        Blocked blocked = blocked(marks, supply, customer.brandParty());
                        return new Stopped(customer.name(), supply.part(), blocked.held(), blocked.recalledPieces());
                    })
                    .filter(one -> one.held() + one.recalled() > 0)
                    .toList();
        });
    }

    private List<Supply> supplies(Sql wanted) {
        return Sql.of(
                        "SELECT a.party_id, s.name, a.product_id, p.name AS part, a.id FROM part_allotment a JOIN partner s ON s.party_id = a.party_id"
                                + " JOIN product p ON p.id = a.product_id WHERE ? ORDER BY p.name, s.name",
                        wanted)
                .list(
                        session,
                        row -> new Supply(
                                new PartyId(row.getString("party_id")),
                                row.getString("name"),
                                new ProductId(row.getString("product_id")),
                                row.getString("part"),
                                Sql.of("SELECT ref FROM part_draw WHERE allotment_id = ?", row.getString("id"))
                                        .ids(session, BatchRef::new)));
    }

    private Blocked blocked(BlockedPartFinder marks, Supply supply, PartyId brand) {
        long held = 0;
        long heldAndNotRecalled = 0;
        Map<BatchRef, BitSet> recalled = new TreeMap<>();
        long inStock = 0;
        for (BatchRef ref : supply.refs()) {
            for (ItemStateRun run :
                    marks.mayConcern(supply.product(), ref) ? readModelQueries.runs(ref) : List.<ItemStateRun>of()) {
                ItemState state = run.state();
                if (!Set.of(ItemState.ISSUED, ItemState.CANCELLED).contains(state.status())) {
                    BitSet pieces = (BitSet) marks.held(ref, run).clone();
                    pieces.andNot(marks.recalled(supply.product(), ref, run));
                    heldAndNotRecalled += pieces.cardinality();
                }
                if (!Set.of(ItemState.ISSUED, ItemState.CANCELLED, ItemState.DESTROYED)
                        .contains(state.status())) {
                    held += marks.held(ref, run).cardinality();
                    marks.recalled(supply.product(), ref, run).stream()
                            .forEach(bit -> recalled.computeIfAbsent(ref, first -> new BitSet())
                                    .set(run.first() + bit));
                }
                if (state.status().equals(ItemState.RELEASED)
                        && state.custodian().equals(brand)
                        && state.addressee().isEmpty()) {
                    inStock += marks.either(supply.product(), ref, run).cardinality();
                }
            }
            session.clear();
        }
        return new Blocked(held, heldAndNotRecalled, recalled, inStock);
    }

    private SupplierRatingFigures.Whereabouts whereabouts(Supply supply, PartyId brand, Blocked blocked) {
        WhereaboutsQueries.Counts counts = whereaboutsQueries.countFor(brand, supply.refs());
        long atGate = waitingPartQueries.countNotReceived(brand, supply.refs());
        long sentBack = Sql.of(
                        "SELECT COUNT(*) FROM receiving_part p ? WHERE p.state = 'RETURNED' AND p.ref IN (?) AND r.status = 'released' AND r.addressee <> ?",
                        WhereaboutsQueries.joinRunOf("p.ref", "p.item_index"),
                        supply.refs(),
                        brand)
                .number(session);
        return new SupplierRatingFigures.Whereabouts(
                counts.coming() - atGate,
                atGate,
                counts.inStock() - blocked.inStock(),
                blocked.inStock(),
                counts.consumed(),
                counts.destroyed(),
                sentBack);
    }

    private SupplierRatingFigures.Quality quality(Supply supply, Blocked blocked) {
        Map<String, Long> judged = Sql.of(
                        "SELECT IF(state = 'IN', '', refused_for) AS against_it, COUNT(*) FROM receiving_part WHERE ref IN (?) AND (state = 'IN' OR refused_for <> '') GROUP BY against_it",
                        supply.refs())
                .sums(session);
        Map<GateRefusalReason, Long> refused = new TreeMap<>();
        judged.forEach((reasons, pieces) -> GateScan.reasons(reasons).stream()
                .filter(GateRefusalReason::isAgainstPart)
                .findFirst()
                .ifPresent(reason -> refused.merge(reason, pieces, Long::sum)));
        return new SupplierRatingFigures.Quality(
                judged.values().stream().mapToLong(Long::longValue).sum(),
                refused.entrySet().stream()
                        .map(one -> new SupplierRatingFigures.Refused(one.getKey(), one.getValue()))
                        .toList(),
                blocked.recalled().entrySet().stream()
                        .mapToLong(batch -> accepted(batch.getKey(), batch.getValue()))
                        .sum(),
                blocked.heldAndNotRecalled());
    }

    /** How many of these pieces of a batch came in. */
    private long accepted(BatchRef ref, BitSet pieces) {
        return Sql.of(
                        "SELECT item_index FROM receiving_part WHERE ref = ? AND state = 'IN' AND item_index BETWEEN ? AND ?",
                        ref,
                        pieces.nextSetBit(0),
                        pieces.length() - 1)
                .list(session, row -> row.getInt("item_index"))
                .stream()
                .filter(pieces::get)
                .count();
    }
}
