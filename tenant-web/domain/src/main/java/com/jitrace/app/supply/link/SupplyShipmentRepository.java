package com.jitrace.app.supply.link;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.supplied.SuppliedItemMapping;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.link.SupplyShipment.SupplyStage;
import com.jitrace.app.supply.part.PartRecordEntry;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The supplies that an organisation has sent, in the caller's session on its database. */
@Dependent
public class SupplyShipmentRepository {
    private static final Sql IS_OPEN = Sql.of(
            "stage IN (?)",
            Stream.of(SupplyStage.values())
                    .filter(stage -> !stage.isOver())
                    .map(Enum::name)
                    .toList());

    /** An expression that changes when a supply begins or ends. */
    public static final Sql OPEN_COUNT = Sql.of("(SELECT COUNT(*) FROM supply_shipment WHERE ?)", IS_OPEN);

    /** @param cameBack whether the customer has sent any back */
    record SupplyLine(long id, String shipment, SuppliedItemMapping pairs, boolean cameBack) {}

    private final Session session;

    @Inject
    SupplyShipmentRepository(Session session) {
        this.session = session;
    }

    /** The same items as the sender knows them: with its own in place of their stand-ins. */
    public ItemSet asOwn(ItemSet items) {
        ItemSet own = items;
        for (SupplyLine line : ofStandIns(items.refs())) {
            SuppliedItemMapping pairs = line.pairs();
            BitSet standIns = items.indices(pairs.standInRef());
            own = own.without(ItemSet.of(pairs.standInRef(), standIns))
                    .or(ItemSet.of(pairs.ref(), pairs.originalsOf(standIns)));
        }
        return own;
    }

    /** The records of stand-ins repeat the numbers of the sender's own items. */
    public List<PartRecordEntry> withoutStandIns(List<PartRecordEntry> records) {
        Set<String> standIns =
                standInsAmong(records.stream().map(PartRecordEntry::ref).collect(Collectors.toSet()));
        return records.stream()
                .filter(record -> !standIns.contains(record.ref()))
                .toList();
    }

    /** Those of these batches that stand in for goods of the sender. */
    private Set<String> standInsAmong(Collection<String> refs) {
        return ofStandIns(refs).stream().map(line -> line.pairs().standInRef()).collect(Collectors.toSet());
    }

    void add(SupplyShipment one, List<BatchItems> items) {
        Sql.of(
                        "INSERT INTO supply_shipment (id, party, region, city, order_numbers, despatch_number, sent_by, sent_by_name, sent_at, item_count, stage, awaited, failure, failure_in_chinese) VALUES (?, '', '')",
                        List.of(
                                one.id(),
                                one.party(),
                                one.region(),
                                one.city(),
                                one.orderNumbers(),
                                one.despatchNumber(),
                                one.sentBy(),
                                one.sentByName(),
                                one.sentAt(),
                                one.itemCount(),
                                one.stage().name(),
                                one.awaited()))
                .execute(session);
        Sql.insert(
                session,
                "INSERT INTO supply_line (shipment, ref, items, taken_back)",
                ItemListJoiner.portions(items).stream()
                        .flatMap(List::stream)
                        .map(some ->
                                List.of(one.id(), some.batch(), some.ranges().toString(), ""))
                        .toList(),
                "");
    }

    boolean hasWork() {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM supply_shipment WHERE ?) OR EXISTS (SELECT 1 FROM supply_line WHERE to_unlink)",
                                IS_OPEN)
                        .number(session)
                == 1;
    }

    List<SupplyShipment> open() {
        return shipments(Sql.of("? ORDER BY sent_at, id", IS_OPEN));
    }

    List<SupplyShipment> newest(int offset, int rowsMax) {
        return shipments(Sql.of("TRUE ORDER BY sent_at DESC, id LIMIT ? OFFSET ?", rowsMax, offset));
    }

    SupplyShipment get(String id) {
        return shipments(Sql.of("id = ?", id)).getFirst();
    }

    /** Locks the shipment with its lines; false if another web node has taken it to the next stage. */
    boolean lock(SupplyShipment one) {
        return shipments(Sql.of("id = ? FOR UPDATE", one.id())).getFirst().stage() == one.stage();
    }

    /** False if another web node was faster. */
    boolean advance(SupplyShipment one, SupplyStage next, List<Long> awaited) {
        boolean first = lock(one);
        if (first) {
            Sql.of(
                            "UPDATE supply_shipment SET stage = ?, awaited = ? WHERE id = ?",
                            next.name(),
                            written(awaited),
                            one.id())
                    .execute(session);
        }
        return first;
    }

    static String written(List<Long> rows) {
        return rows.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    void storeFailure(SupplyShipment one, Function<Texts, String> why) {
        Sql.of(
                        "UPDATE supply_shipment SET failure = ?, failure_in_chinese = ? WHERE id = ?",
                        why.apply(Texts.in(Language.ENGLISH)),
                        why.apply(Texts.in(Language.CHINESE)),
                        one.id())
                .execute(session);
    }

    List<SupplyLine> linesOf(SupplyShipment one) {
        return lines(Sql.of("shipment = ?", one.id()));
    }

    List<SupplyLine> ofStandIns(Collection<String> refs) {
        return lines(Sql.of("stand_in_ref IN (?)", refs));
    }

    List<SupplyLine> toUnlink() {
        return lines(Sql.of("to_unlink"));
    }

    void nameStandIns(SupplyLine line, String ref) {
        Sql.of("UPDATE supply_line SET stand_in_ref = ? WHERE id = ?", ref, line.id())
                .execute(session);
    }

    void takeBack(SupplyLine line, BitSet standIns, boolean cameBack) {
        BitSet all = (BitSet) standIns.clone();
        all.or(line.pairs().takenBack());
        Sql.of(
                        "UPDATE supply_line SET taken_back = ?, came_back = came_back OR ?, to_unlink = stand_in_ref <> '' WHERE id = ?",
                        all.toByteArray(),
                        cameBack,
                        line.id())
                .execute(session);
    }

    /** It stays to be done if more were taken back meanwhile. */
    void unlinked(SupplyLine line) {
        Sql.of(
                        "UPDATE supply_line SET to_unlink = taken_back <> ? WHERE id = ?",
                        line.pairs().takenBack().toByteArray(),
                        line.id())
                .execute(session);
    }

    private List<SupplyShipment> shipments(Sql rest) {
        return Sql.of("SELECT * FROM supply_shipment WHERE ?", rest).list(session, SupplyShipment.class);
    }

    private List<SupplyLine> lines(Sql condition) {
        return Sql.of("SELECT * FROM supply_line WHERE ? ORDER BY id", condition)
                .list(
                        session,
                        row -> new SupplyLine(
                                row.getLong("id"),
                                row.getString("shipment"),
                                SupplyLinkRepository.pairing(row),
                                row.getBoolean("came_back")));
    }
}
