package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationComparison;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads what a gate needs of makers' records, in the caller's transaction. It builds no entities, because a delivery has thousands of records. */
public final class GatePartRecordQueries {
    private static final int LOT_ID_DIGITS = 32;

    /**
     * The items of one record.
     *
     * @param lot 32 hex digits, the same for all records in which this maker wrote this lot number, in capitals or not; "" without one
     * @param enteredFor the supplier's party, if its customer has signed the record
     * @param deviations from the version of the specification that the record names
     */
    public record RecordFacts(
            IndexSpan items,
            String lot,
            Optional<PartyId> enteredFor,
            List<SpecificationComparison.Deviation> deviations) {}

    private record Row(int firstIndex, int lastIndex, PartyId authorParty, String lot, String content) {}

    private record Seal(String commitment, String content) {}

    private final Session session;
    private final PartRepository partRepository;
    private final Map<String, Optional<Specification>> specifications = new HashMap<>();

    public GatePartRecordQueries(PartRepository partRepository, Session session) {
        this.partRepository = partRepository;
        this.session = session;
    }

    /** Without the records that the chain refused. */
    public List<RecordFacts> of(BatchRef ref, IndexSpan items) {
        Sql within = Sql.of("r.ref = ? AND r.first_index <= ? AND r.last_index >= ?", ref, items.last(), items.first());
        List<Row> rows = Sql.of(
                        "SELECT r.first_index, r.last_index, r.author_party, r.lot, r.content FROM part_record r WHERE ?"
                                + " AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = r.outbox_id AND o.state = 'REFUSED')",
                        within)
                .list(session, Row.class);
        Map<String, CanonicalJson> opened =
                rows.stream().noneMatch(row -> row.content().contains("\"sealed\""))
                        ? Map.of()
                        : Sql.of(
                                        "SELECT s.commitment, s.content FROM part_record r JOIN part_seal s ON s.record_commitment = r.commitment WHERE ?",
                                        within)
                                .list(session, Seal.class)
                                .stream()
                                .collect(Collectors.toMap(Seal::commitment, seal -> json(seal.content())));
        return rows.stream().map(row -> facts(row, json(row.content()), opened)).toList();
    }

    private RecordFacts facts(Row row, CanonicalJson content, Map<String, CanonicalJson> opened) {
        return new RecordFacts(
                new IndexSpan(row.firstIndex(), row.lastIndex()),
                row.lot().isEmpty()
                        ? ""
                        : Hash.over((row.authorParty() + " " + row.lot().toUpperCase(Locale.ROOT))
                                        .getBytes(StandardCharsets.UTF_8))
                                .hex()
                                .substring(0, LOT_ID_DIGITS),
                PartRecordOrigin.of(content).map(any -> row.authorParty()),
                deviations(PartMeasurementRecord.read(content, opened)));
    }

    private List<SpecificationComparison.Deviation> deviations(PartMeasurementRecord.Read read) {
        return specifications
                .computeIfAbsent(
                        read.record().specification(),
                        hash -> partRepository.specificationOf(hash).map(SpecificationVersion::specification))
                .stream()
                .flatMap(wanted -> wanted.compare(read.record().measured()).deviations().stream())
                .filter(one -> !read.sealed().containsKey(one.name()))
                .toList();
    }

    private static CanonicalJson json(String text) {
        return CanonicalJson.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Holds what each {@link GatePartRecordQueries} needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final PartRepository partRepository;
        private final Session session;

        @Inject
        Factory(PartRepository partRepository, Session session) {
            this.partRepository = partRepository;
            this.session = session;
        }

        public GatePartRecordQueries create() {
            return new GatePartRecordQueries(partRepository, session);
        }
    }
}
