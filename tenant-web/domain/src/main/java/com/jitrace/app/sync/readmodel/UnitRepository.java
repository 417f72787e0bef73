package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Queries about packed units, in the caller's transaction. */
@Dependent
public class UnitRepository {

    private static final int IDS_PER_QUERY_MAX = 500;

    private final Session session;
    private final ItemRunRepository itemRunRepository;

    @Inject
    UnitRepository(Session session, ItemRunRepository itemRunRepository) {
        this.session = session;
        this.itemRunRepository = itemRunRepository;
    }

    public Optional<PackedUnit> find(String id) {
        return Optional.ofNullable(session.find(PackedUnit.class, id));
    }

    /** The unit and all units that contain it, innermost first; empty for "". */
    public List<PackedUnit> around(String id) {
        List<PackedUnit> all = new ArrayList<>();
        Optional<PackedUnit> next = id.isEmpty() ? Optional.empty() : find(id);
        while (next.isPresent()) {
            all.add(next.get());
            next = next.map(PackedUnit::inside)
                    .filter(inside -> !inside.isEmpty())
                    .flatMap(this::find);
        }
        return all;
    }

    /** The units directly inside it. */
    public List<PackedUnit> inside(String id) {
        return session.createQuery("from PackedUnit u where u.inside = :unit order by u.id", PackedUnit.class)
                .setParameter("unit", id)
                .list();
    }

    /** The units that are on their way to a party. */
    public List<PackedUnit> onTheWayTo(PartyId party) {
        return findAll(
                Sql.of("SELECT id FROM rm_unit WHERE addressee = ?", party).texts(session));
    }

    /** Unknown ones are left out. */
    public List<PackedUnit> findAll(List<String> ids) {
        return session.findMultiple(PackedUnit.class, ids).stream()
                .filter(Objects::nonNull)
                .toList();
    }

    /** The units directly inside these. */
    public List<PackedUnit> insideAny(List<String> ids) {
        return inPortions(
                ids,
                some -> session.createQuery("from PackedUnit u where u.inside in (:units)", PackedUnit.class)
                        .setParameterList("units", some)
                        .list());
    }

    /** The runs of items directly inside these. */
    public List<ItemRun> directlyInAny(List<String> ids) {
        return inPortions(ids, this::directlyIn);
    }

    private List<ItemRun> directlyIn(List<String> ids) {
        return itemRunRepository.unmarkedWhere(Sql.of("r.unit IN (?)", ids));
    }

    private static <T> List<T> inPortions(List<String> ids, Function<List<String>, List<T>> query) {
        List<T> all = new ArrayList<>();
        for (int from = 0; from < ids.size(); from += IDS_PER_QUERY_MAX) {
            all.addAll(query.apply(ids.subList(from, Math.min(ids.size(), from + IDS_PER_QUERY_MAX))));
        }
        return all;
    }

    /** The unit and all units inside it, at any depth, with one query for each depth. */
    public List<String> within(String id) {
        List<String> all = new ArrayList<>(List.of(id));
        List<String> level = List.of(id);
        while (!level.isEmpty()) {
            level = insideAny(level).stream().map(PackedUnit::id).toList();
            all.addAll(level);
        }
        return all;
    }

    /** The runs of items inside it, at any depth. */
    public List<ItemRun> contents(String id) {
        return directlyIn(within(id));
    }

    /** The same for units that do not contain each other, in few queries; empty ones are left out. */
    public Map<String, List<ItemRun>> contentsOfEach(List<String> ids) {
        Map<String, String> outermost = new HashMap<>();
        ids.forEach(id -> outermost.put(id, id));
        List<PackedUnit> level = insideAny(ids);
        while (!level.isEmpty()) {
            level.forEach(unit -> outermost.put(unit.id(), Objects.requireNonNull(outermost.get(unit.inside()))));
            level = insideAny(level.stream().map(PackedUnit::id).toList());
        }
        return directlyInAny(List.copyOf(outermost.keySet())).stream()
                .sorted(Comparator.comparing(ItemRun::ref)
                        .thenComparingInt(row -> row.run().first()))
                .collect(Collectors.groupingBy(row ->
                        Objects.requireNonNull(outermost.get(row.run().state().unit()))));
    }

    /** The steps that put items into the unit, or into a unit that is inside it now; the items may have left since. */
    public List<ItemJourneyStep> packings(String id) {
        return session.createQuery(
                        "select e from UnitHistoryStep u join ItemJourneyStep e on e.id.leafIndex = u.id.leafIndex"
                                + " where u.id.unit in (:units) and e.act = 'pack' and e.packedIn = u.id.unit",
                        ItemJourneyStep.class)
                .setParameterList("units", within(id))
                .list();
    }

    /** The parties that have packed a unit. */
    public List<PartyId> packers() {
        return Sql.of("SELECT DISTINCT author FROM rm_unit_event WHERE act = 'pack'")
                .ids(session, PartyId::new);
    }

    /** The steps of a unit's history, oldest first. */
    public List<UnitHistoryStep> journey(String id) {
        return session.createQuery(
                        "from UnitHistoryStep e where e.id.unit = :unit order by e.id.leafIndex", UnitHistoryStep.class)
                .setParameter("unit", id)
                .list();
    }

    /** The log indices of these units' steps. */
    public List<Long> leaves(Collection<String> ids) {
        return ids.isEmpty()
                ? List.of()
                : Sql.of("SELECT leaf_index FROM rm_unit_event WHERE unit IN (?)", ids)
                        .list(session, row -> row.getLong("leaf_index"));
    }

    /** Recalls in force of the unit or of a unit that contains it. */
    public List<CertifiedRecall> recalls(String id) {
        List<String> around = around(id).stream().map(PackedUnit::id).toList();
        if (around.isEmpty()) {
            return List.of();
        }
        return session.createQuery(
                        "from CertifiedRecall r where r.liftedAt = 0 and r.scope = 'unit' and r.target in (:units)"
                                + " order by r.id.leafIndex",
                        CertifiedRecall.class)
                .setParameterList("units", around)
                .list();
    }

    /** The regions of a unit's steps by log index, from the steps of the items in it. */
    public Map<Long, String> regions(String id) {
        return Sql.of(
                        "SELECT e.leaf_index, MAX(e.region) AS max_region FROM rm_unit_event u JOIN rm_event e ON e.leaf_index = u.leaf_index WHERE u.unit = ? AND e.region <> '' GROUP BY e.leaf_index",
                        id)
                .list(session, row -> Map.entry(row.getLong("leaf_index"), row.getString("max_region")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public boolean wasRecalledByOwnBrand(String unit) {
        return Sql.of(
                                "SELECT COUNT(*) FROM rm_unit_event WHERE unit = ? AND act = 'recall' AND author IN (SELECT brand FROM rm_licence)",
                                unit)
                        .number(session)
                > 0;
    }
}
