package com.jitrace.app.supply.part;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationComparison;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.chain.entry.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Compares makers' records with the version of the specification that each was made by, in the caller's transaction. */
public final class RecordedDeviations {
    /** Items of one record, and its deviations; at least one. */
    public record Deviating(Run.Span items, List<SpecificationComparison.Deviation> deviations) {}

    private record Row(Run.Span items, CanonicalJson content) {}

    private final Session session;
    private final Map<String, Optional<Specification>> specifications = new HashMap<>();

    public RecordedDeviations(Session session) {
        this.session = session;
    }

    /** The deviating records of these items. It builds no entities, because a delivery has thousands of records. */
    public List<Deviating> of(String ref, Run.Span items) {
        Sql within = Sql.of("r.ref = ? AND r.first_index <= ? AND r.last_index >= ?", ref, items.last(), items.first());
        List<Row> rows = Sql.of(
                        "SELECT r.first_index, r.last_index, r.content FROM part_record r WHERE ?"
                                + " AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = r.outbox_id AND o.state = 'REFUSED')",
                        within)
                .list(session, row -> new Row(new Run.Span(row.getInt(1), row.getInt(2)), json(row.getString(3))));
        if (rows.isEmpty()) {
            return List.of();
        }
        Map<String, CanonicalJson> opened = Sql.of(
                        "SELECT s.commitment, s.content FROM part_record r JOIN part_seal s ON s.record_commitment = r.commitment WHERE ?",
                        within)
                .list(session, row -> Map.entry(row.getString(1), json(row.getString(2))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return rows.stream()
                .map(row -> new Deviating(row.items(), deviations(PartRecord.read(row.content(), opened))))
                .filter(one -> !one.deviations().isEmpty())
                .toList();
    }

    private List<SpecificationComparison.Deviation> deviations(PartRecord.Read read) {
        return specifications
                .computeIfAbsent(
                        read.record().specification(),
                        hash -> new Parts(session).specificationOf(hash).map(SpecificationVersion::specification))
                .stream()
                .flatMap(wanted -> wanted.compare(read.record().measured()).deviations().stream())
                .filter(one -> !read.sealed().containsKey(one.name()))
                .toList();
    }

    private static CanonicalJson json(String text) {
        return CanonicalJson.parse(text.getBytes(StandardCharsets.UTF_8));
    }
}
