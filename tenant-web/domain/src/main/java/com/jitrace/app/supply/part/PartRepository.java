package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.sync.readmodel.WhereaboutsQueries;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Queries for part numbers, specifications and records in one organisation's database, in the caller's transaction. */
@Dependent
public class PartRepository {
    record BatchInCase(String unit, BatchRef ref) {}

    /** The parts of one record, with the number of their lot. */
    public record LotRange(String lot, BatchRef ref, int firstIndex, int lastIndex) {}

    private final Session session;

    @Inject
    PartRepository(Session session) {
        this.session = session;
    }

    /** The part number of a product, if this brand has made it one. */
    public Optional<PartNumber> number(ProductId product) {
        return Optional.ofNullable(session.find(PartNumber.class, Sql.ascii(product)));
    }

    /** The brand's part numbers. */
    public List<PartNumber> numbers() {
        return session.createQuery("from PartNumber p order by p.productId", PartNumber.class)
                .list();
    }

    /** The newest specification of a part number. */
    public Optional<SpecificationVersion> specification(ProductId product) {
        return number(product)
                .map(found -> session.find(
                        SpecificationVersion.class, new SpecificationVersion.Id(product.value(), found.version())));
    }

    /** Every version of a part number's specification, the newest first. */
    public List<SpecificationVersion> versions(ProductId product) {
        return session.createQuery(
                        "from SpecificationVersion v where v.id.productId = :product order by v.id.version desc",
                        SpecificationVersion.class)
                .setParameter("product", Sql.ascii(product))
                .list();
    }

    /** The version of a part number's specification with this hash. */
    public Optional<SpecificationVersion> specification(ProductId product, String hash) {
        return session.createQuery(
                        "from SpecificationVersion v where v.id.productId = :product and v.hash = :hash"
                                + " order by v.id.version",
                        SpecificationVersion.class)
                .setParameter("product", Sql.ascii(product))
                .setParameter("hash", hash)
                .setMaxResults(1)
                .uniqueResultOptional();
    }

    /** A specification with this hash, of any part number. */
    public Optional<SpecificationVersion> specificationOf(String hash) {
        return session.createQuery(
                        "from SpecificationVersion v where v.hash = :hash order by v.id.productId, v.id.version",
                        SpecificationVersion.class)
                .setParameter("hash", hash)
                .setMaxResults(1)
                .uniqueResultOptional();
    }

    /**
     * The records of an item or of its lot, newest first. Valid is only the one whose commitment is in the certified commission entry; the chain
     * refused the others or does not have them yet.
     */
    public List<StoredPartRecord> records(BatchRef ref, int index) {
        return records(ref, index, index);
    }

    /** All records of the items first…last of a batch, newest first. */
    public List<StoredPartRecord> records(BatchRef ref, int first, int last) {
        return session.createQuery(
                        "from StoredPartRecord r where r.ref = :ref and r.firstIndex <= :last and r.lastIndex >= :first"
                                + " order by r.writtenAt desc, r.firstIndex",
                        StoredPartRecord.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("first", first)
                .setParameter("last", last)
                .list();
    }

    /** The records of the lot that this part's record names: those of the same maker, part number and lot number. None if it names no lot. */
    public List<LotRange> lotAround(BatchRef ref, int index) {
        return Sql.of("""
                SELECT r.lot, r.ref, r.first_index, r.last_index FROM part_record own
                JOIN part_record r ON r.lot = own.lot AND r.product_id = own.product_id AND r.author_party = own.author_party
                WHERE own.ref = ? AND ? BETWEEN own.first_index AND own.last_index AND own.lot <> ''
                  AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id IN (r.outbox_id, own.outbox_id) AND o.state = 'REFUSED')""", ref, index).list(session, LotRange.class);
    }

    /** The boxes of the batch of a supplier's sheet, in the order of its rows. */
    public List<PartsBoxLabel> sheetBoxes(BatchRef ref) {
        return Sql.of("""
                SELECT l.sscc AS number, r.ref, r.first_index AS first, r.last_index AS last, r.last_index - r.first_index + 1 AS count
                FROM part_record r JOIN unit_label l ON l.unit_id = LEFT(r.commitment, ?)
                WHERE r.ref = ? AND r.last_index > r.first_index ORDER BY r.first_index""", PartsBoxLabel.UNIT_ID_DIGITS, ref).list(session, PartsBoxLabel.class);
    }

    /** Whether parts of these part numbers that have serials of their own are recorded with this lot or heat. */
    public boolean isLotOfPieces(String number, Collection<ProductId> products) {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM part_record WHERE (lot = ? OR heat = ?) AND serial NOT IN ('', ?) AND product_id IN (?))",
                                number,
                                number,
                                number,
                                products)
                        .number(session)
                > 0;
    }

    /** Those of these serial numbers that a record of this part number has. */
    public Set<String> usedSerials(ProductId product, List<String> serials) {
        return serials.isEmpty()
                ? Set.of()
                : Set.copyOf(Sql.of(
                                "SELECT serial FROM part_record WHERE product_id = ? AND serial IN (?)",
                                product,
                                serials)
                        .texts(session));
    }

    /** The records with this serial or lot number, of any maker. There is no limit, because a recall must reach the whole lot. */
    public List<StoredPartRecord> numbered(String serial) {
        return serial.isEmpty()
                ? List.of()
                : session
                        .createQuery(
                                "from StoredPartRecord r where r.serial = :serial or r.lot = :serial or r.heat = :serial order by r.ref, r.firstIndex",
                                StoredPartRecord.class)
                        .setParameter("serial", serial)
                        .setReadOnly(true)
                        .list()
                        .stream()
                        // the database ignores upper and lower case and trailing blanks when it compares
                        .filter(record -> record.serial().equals(serial)
                                || record.lot().equals(serial)
                                || record.heat().equals(serial))
                        .toList();
    }

    /** The record with this commitment. */
    public Optional<StoredPartRecord> opening(String commitment) {
        return Optional.ofNullable(session.find(StoredPartRecord.class, commitment));
    }

    /** A record as this organisation can read it; values that it cannot open stay sealed. */
    public PartMeasurementRecord.Read read(StoredPartRecord stored) {
        PartMeasurementRecord.Read plain = PartMeasurementRecord.read(stored.content(), Map.of());
        if (plain.sealed().isEmpty()) {
            return plain;
        }
        Map<String, CanonicalJson> opened = new HashMap<>();
        seals(stored).forEach(seal -> opened.put(seal.commitment(), seal.content()));
        return PartMeasurementRecord.read(stored.content(), opened);
    }

    public List<ConfidentialValueOpening> seals(StoredPartRecord stored) {
        return session.createQuery(
                        "from ConfidentialValueOpening s where s.recordCommitment = :record",
                        ConfidentialValueOpening.class)
                .setParameter("record", stored.commitment())
                .list();
    }

    public void keep(StoredPartRecord stored, List<PartMeasurementRecord.Seal> seals) {
        session.persist(stored);
        seals.forEach(seal -> session.persist(new ConfidentialValueOpening(stored.commitment(), seal.opening())));
    }

    /** The rows of this organisation's outbox that register items of a batch. */
    public List<Long> submissions(BatchRef ref) {
        return Sql.of("SELECT DISTINCT outbox_id FROM part_record WHERE ref = ? AND outbox_id > 0", ref)
                .list(session, row -> row.getLong("outbox_id"));
    }

    List<BatchInCase> batchesInCases(List<PartyId> parties, int labelsMax) {
        Sql query = Sql.of(
                "SELECT unit, ref FROM (?) r WHERE EXISTS (SELECT 1 FROM part_record p WHERE p.ref = r.ref) GROUP BY unit, ref ORDER BY ref, MIN(first_index) LIMIT ?",
                WhereaboutsQueries.packedRunsOf(parties),
                labelsMax);
        return query.list(session, BatchInCase.class);
    }

    List<String> lotsOf(BatchRef ref, int first, int last, int lotsMax) {
        return Sql.of(
                        "SELECT DISTINCT lot FROM part_record r WHERE ref = ? AND first_index <= ? AND last_index >= ? AND lot <> ''"
                                + " AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = r.outbox_id AND o.state = 'REFUSED') ORDER BY lot LIMIT ?",
                        ref,
                        last,
                        first,
                        lotsMax)
                .texts(session);
    }

    List<StoredPartRecord> newestRecords(int rowsMax) {
        return session.createQuery(
                        "from StoredPartRecord r order by r.writtenAt desc, r.ref, r.firstIndex",
                        StoredPartRecord.class)
                .setMaxResults(rowsMax)
                .list();
    }

    void insert(PartNumber partNumber) {
        session.persist(partNumber);
    }

    void flush() {
        session.flush();
    }

    void insert(SpecificationVersion specificationVersion) {
        session.persist(specificationVersion);
    }

    public List<String> refsWithRecords() {
        return session.createQuery("select r.ref from StoredPartRecord r", String.class)
                .setMaxResults(1)
                .list();
    }

    /** Changes of these records are no longer looked for, or stored. */
    public void detach(List<StoredPartRecord> records) {
        records.forEach(session::detach);
    }

    /** Whether the chain has refused the submission of this record. */
    public boolean isRefused(StoredPartRecord stored) {
        if (stored.outboxId() == 0) {
            return false;
        }
        OutboxMessage row = session.find(OutboxMessage.class, stored.outboxId());
        return row != null && row.state() == OutboxMessage.State.REFUSED;
    }

    /** Empties the session, so that reading many records takes little memory. Unflushed changes are lost. */
    public void detachAll() {
        session.clear();
    }
}
