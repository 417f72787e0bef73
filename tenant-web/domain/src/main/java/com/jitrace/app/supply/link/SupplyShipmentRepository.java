package com.jitrace.app.supply.link;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.supplied.StandInItemMapping;
import com.jitrace.app.goods.supplied.StandInPairingRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.link.SupplyShipment.SupplyStage;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.chain.entry.BatchItems;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The supplies that an organisation has sent, with their lines, in its open database. */
public interface SupplyShipmentRepository {
    List<SupplyStage> OPEN_STAGES =
            Stream.of(SupplyStage.values()).filter(stage -> !stage.isOver()).toList();

    /** @param cameBack whether the customer has sent any back */
    record SupplyLine(long id, String shipment, StandInItemMapping pairs, boolean cameBack) {}

    Session session();

    @HQL("from SupplyShipment where id = :id")
    SupplyShipment get(String id);

    /** Oldest first. */
    default List<SupplyShipment> open() {
        return atStages(OPEN_STAGES);
    }

    @HQL("from SupplyShipment where stage in :stages order by sentAt, id")
    List<SupplyShipment> atStages(List<SupplyStage> stages);

    default List<SupplyShipment> newest(int offset, int rowsMax) {
        return newestFirst().setFirstResult(offset).setMaxResults(rowsMax).list();
    }

    @HQL("from SupplyShipment order by sentAt desc, id")
    SelectionQuery<SupplyShipment> newestFirst();

    /**
     * Locks the shipment with its lines; empty if another web node has taken it to the next stage.
     *
     * @param seen as it was read before this transaction
     */
    default Optional<SupplyShipment> lockAtStageOf(SupplyShipment seen) {
        return RowLocks.lock(session(), SupplyShipment.class, seen.getId())
                .filter(locked -> locked.getStage() == seen.getStage());
    }

    /** The same items as the sender knows them: with its own in place of their stand-ins. */
    default ItemSet asOwn(ItemSet items) {
        ItemSet own = items;
        for (SupplyLine line : ofStandIns(items.refs())) {
            StandInItemMapping pairs = line.pairs();
            BitSet standIns = items.indices(pairs.standInRef());
            own = own.without(ItemSet.of(pairs.standInRef(), standIns))
                    .or(ItemSet.of(pairs.ref(), pairs.originalsOf(standIns)));
        }
        return own;
    }

    /** The records of stand-ins repeat the numbers of the sender's own items. */
    default List<StoredPartRecord> withoutStandIns(List<StoredPartRecord> records) {
        Set<BatchRef> standIns =
                standInsAmong(records.stream().map(StoredPartRecord::ref).collect(Collectors.toSet()));
        return records.stream()
                .filter(record -> !standIns.contains(record.ref()))
                .toList();
    }

    /** Those of these batches that stand in for goods of the sender. */
    private Set<BatchRef> standInsAmong(Collection<BatchRef> refs) {
        return ofStandIns(refs).stream().map(line -> line.pairs().standInRef()).collect(Collectors.toSet());
    }

    default void add(SupplyShipment one, List<BatchItems> items) {
        session().persist(one);
        Sql.insert(
                session(),
                "INSERT INTO supply_line (shipment, ref, items, taken_back)",
                ItemListJoiner.portions(items).stream()
                        .flatMap(List::stream)
                        .map(some ->
                                List.of(one.getId(), some.batch(), some.ranges().toString(), ""))
                        .toList(),
                "");
    }

    default boolean hasWork() {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM supply_shipment WHERE stage IN (?)) OR EXISTS (SELECT 1 FROM supply_line WHERE to_unlink)",
                                OPEN_STAGES.stream().map(Enum::name).toList())
                        .number(session())
                == 1;
    }

    default List<SupplyLine> linesOf(SupplyShipment one) {
        return lines(Sql.of("shipment = ?", one.getId()));
    }

    default List<SupplyLine> ofStandIns(Collection<BatchRef> refs) {
        return lines(Sql.of("stand_in_ref IN (?)", refs));
    }

    /** The lines with items of one of the sender's own batches, oldest first. */
    default List<SupplyLine> ofBatch(BatchRef ref) {
        return lines(Sql.of("ref = ?", ref));
    }

    default List<SupplyLine> toUnlink() {
        return lines(Sql.of("to_unlink"));
    }

    default void nameStandIns(SupplyLine line, BatchRef ref) {
        Sql.of("UPDATE supply_line SET stand_in_ref = ? WHERE id = ?", ref, line.id())
                .execute(session());
    }

    default void takeBack(SupplyLine line, BitSet standIns, boolean cameBack) {
        BitSet all = (BitSet) standIns.clone();
        all.or(line.pairs().takenBack());
        Sql.of(
                        "UPDATE supply_line SET taken_back = ?, came_back = came_back OR ?, to_unlink = stand_in_ref <> '' WHERE id = ?",
                        all.toByteArray(),
                        cameBack,
                        line.id())
                .execute(session());
    }

    /** It stays to be done if more were taken back meanwhile. */
    default void unlinked(SupplyLine line) {
        Sql.of(
                        "UPDATE supply_line SET to_unlink = taken_back <> ? WHERE id = ?",
                        line.pairs().takenBack().toByteArray(),
                        line.id())
                .execute(session());
    }

    private List<SupplyLine> lines(Sql condition) {
        return Sql.of("SELECT * FROM supply_line WHERE ? ORDER BY id", condition)
                .list(
                        session(),
                        row -> new SupplyLine(
                                row.getLong("id"),
                                row.getString("shipment"),
                                StandInPairingRepository.pairing(row),
                                row.getBoolean("came_back")));
    }
}
