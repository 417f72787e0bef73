package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds the items that the recalls in force cover; in a transaction on their brand's database. */
@Dependent
public class RecalledItemQueries {
    private final ItemRunRepository itemRunRepository;
    private final UnitRepository unitRepository;
    private final Session session;
    private final ReadModelQueries readModelQueries;

    @Inject
    RecalledItemQueries(
            ItemRunRepository itemRunRepository,
            UnitRepository unitRepository,
            Session session,
            ReadModelQueries readModelQueries) {
        this.itemRunRepository = itemRunRepository;
        this.unitRepository = unitRepository;
        this.session = session;
        this.readModelQueries = readModelQueries;
    }

    /** The indexes by batch; batches without a recalled item are left out. */
    public Map<BatchRef, BitSet> of(List<BatchRef> refs) {
        Map<String, List<String>> targets = targetsByScope();
        Map<BatchRef, BitSet> all = new HashMap<>();
        if (targets.isEmpty()) {
            return all;
        }
        Sql.of(
                        "SELECT b.ref, c.first_index, LEAST(c.last_index, b.count - 1) AS last FROM rm_batch b JOIN rm_recall c"
                                + " ON c.lifted_at = 0 AND c.target IN (b.ref, b.product_id) WHERE b.ref IN (?)"
                                + " UNION ALL SELECT ref, first_index, last_index FROM rm_run WHERE ref IN (?) AND lot IN (?)",
                        refs,
                        refs,
                        targets.getOrDefault("lot", List.of()))
                .list(
                        session,
                        row -> new ItemNumberRange(
                                new BatchRef(row.getString("ref")), row.getInt("first_index"), row.getInt("last")))
                .forEach(range -> add(range, all));
        if (targets.containsKey("unit")) {
            itemRunRepository
                    .unmarkedWhere(Sql.of("r.ref IN (?) AND r.unit IN (?)", refs, units(targets)))
                    .forEach(row -> add(
                            new ItemNumberRange(
                                    row.ref(), row.run().first(), row.run().last()),
                            all));
        }
        return all;
    }

    /** The refs of batches with items that are recalled singly, by their lot or by their unit. */
    public List<BatchRef> partlyRecalledBatches() {
        Map<String, List<String>> targets = targetsByScope();
        return targets.isEmpty()
                ? List.of()
                : Sql.of(
                                "SELECT ref FROM rm_batch WHERE ref IN (?)"
                                        + " UNION SELECT ref FROM rm_run WHERE lot IN (?) GROUP BY lot, ref UNION SELECT ref FROM rm_run WHERE unit IN (?)",
                                targets.getOrDefault("items", List.of()),
                                targets.getOrDefault("lot", List.of()),
                                units(targets))
                        .ids(session, BatchRef::new);
    }

    private Map<String, List<String>> targetsByScope() {
        return readModelQueries.recallsInForce().stream()
                .map(CertifiedRecall::target)
                .collect(Collectors.groupingBy(
                        CertifiedRecall.Target::scope,
                        Collectors.mapping(CertifiedRecall.Target::target, Collectors.toList())));
    }

    private List<String> units(Map<String, List<String>> targets) {
        return targets.getOrDefault("unit", List.of()).stream()
                .flatMap(unit -> unitRepository.within(unit).stream())
                .toList();
    }

    private static void add(ItemNumberRange range, Map<BatchRef, BitSet> indexesByRef) {
        indexesByRef.computeIfAbsent(range.ref(), missing -> new BitSet()).set(range.first(), range.last() + 1);
    }
}
