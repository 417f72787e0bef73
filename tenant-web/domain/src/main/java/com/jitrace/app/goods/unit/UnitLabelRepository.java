package com.jitrace.app.goods.unit;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.sync.readmodel.UnitStockQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** The labels of units. An organisation finds a unit by its SSCC if it packed the unit or was the addressee of its shipment. */
@ApplicationScoped
public class UnitLabelRepository {

    private static final Duration NUMBER_RESERVED = Duration.ofDays(365);

    private final Clock clock;
    private final Session session;
    private final UnitRepository unitRepository;

    @Inject
    UnitLabelRepository(Clock clock, Session session, UnitRepository unitRepository) {
        this.clock = clock;
        this.session = session;
        this.unitRepository = unitRepository;
    }

    /** The number that a unit with this label has: its SSCC, the brand's own number, or its GTIN and serial. */
    public static Optional<String> numberIn(String scanned) {
        return UnitNumber.read(scanned)
                .map(UnitNumber::value)
                .or(() -> ScannedLabelText.printed(scanned)
                        .filter(PrintedSerial::hasGtin)
                        .map(PrintedSerial::name));
    }

    /** The unit with this id (32 hex digits) or with this SSCC on its label; the newest one, if a number was used again. */
    public Optional<String> unit(String named) {
        String tidy = named.trim().toLowerCase(java.util.Locale.ROOT);
        if (tidy.matches("[0-9a-f]{32}")) {
            return Optional.of(tidy);
        }
        return numberIn(named)
                .flatMap(sscc -> session.createQuery(
                                "from UnitLabel l where l.sscc = :sscc order by l.createdAt desc", UnitLabel.class)
                        .setParameter("sscc", sscc)
                        .setMaxResults(1)
                        .uniqueResultOptional()
                        .map(UnitLabel::unitId));
    }

    /** The same for many names in one query; unknown ones are left out. */
    public Map<String, String> units(Collection<String> names) {
        Map<String, String> numbers = new HashMap<>();
        names.forEach(name -> numberIn(name).ifPresent(sscc -> numbers.put(name, sscc)));
        Map<String, String> newest = new HashMap<>();
        if (!numbers.isEmpty()) {
            Sql.of("SELECT sscc, unit_id FROM unit_label WHERE sscc IN (?) ORDER BY created_at", numbers.values())
                    .list(session, row -> Map.entry(row.getString("sscc"), row.getString("unit_id")))
                    .forEach(label -> newest.put(label.getKey(), label.getValue()));
        }
        Map<String, String> units = new LinkedHashMap<>();
        for (String name : names) {
            Optional<String> unit =
                    numbers.containsKey(name) ? Optional.ofNullable(newest.get(numbers.get(name))) : unit(name);
            unit.ifPresent(id -> units.put(name, id));
        }
        return units;
    }

    /** The SSCC on a unit's label, if this organisation knows it. */
    public Optional<String> sscc(String unit) {
        return Optional.ofNullable(session.find(UnitLabel.class, unit)).map(UnitLabel::sscc);
    }

    /** The same for many units in one query; those without a known label are left out. */
    public Map<String, String> numbers(Collection<String> units) {
        Map<String, String> numbers = new HashMap<>();
        Sql.of("SELECT unit_id, sscc FROM unit_label WHERE unit_id IN (?)", units)
                .list(session, row -> Map.entry(row.getString("unit_id"), row.getString("sscc")))
                .forEach(label -> numbers.put(label.getKey(), label.getValue()));
        return numbers;
    }

    /** Whether a unit got this number within the year for which GS1 forbids to use it again. */
    private boolean isRecent(String sscc) {
        return unit(sscc)
                .filter(unit ->
                        session.find(UnitLabel.class, unit).createdAt() > clock.millis() - NUMBER_RESERVED.toMillis())
                .isPresent();
    }

    /** Those of these numbers that a unit got within that year. */
    public Set<String> recentAmong(Collection<String> numbers) {
        return numbers.isEmpty()
                ? Set.of()
                : Set.copyOf(Sql.of(
                                "SELECT sscc FROM unit_label WHERE sscc IN (?) AND created_at > ?",
                                numbers,
                                clock.millis() - NUMBER_RESERVED.toMillis())
                        .texts(session));
    }

    /** Stores labels by the ids of their units. A unit that has one keeps it. */
    public void keepAll(Map<String, String> labels) {
        Sql.insert(
                session,
                "INSERT INTO unit_label (unit_id, sscc, created_at)",
                labels.entrySet().stream()
                        .map(label -> List.of(label.getKey(), label.getValue(), clock.millis()))
                        .toList(),
                " ON DUPLICATE KEY UPDATE unit_id = unit_id");
    }

    /** A copied number must not hide a unit that is in use here, so its label counts as the older one. */
    void keepOfSender(String unit, String sscc) {
        if (session.find(UnitLabel.class, unit) == null) {
            long since = unit(sscc)
                    .filter(first ->
                            isRecent(sscc) && !unitRepository.contents(first).isEmpty())
                    .map(first -> session.find(UnitLabel.class, first).createdAt() - 1)
                    .orElseGet(clock::millis);
            session.persist(new UnitLabel(unit, sscc, since));
        }
    }

    /** Units without a known label are left out. */
    List<UnitLabel> findAll(List<String> units) {
        return session.findMultiple(UnitLabel.class, units).stream()
                .filter(Objects::nonNull)
                .toList();
    }

    /** Whether the organisation with these parties may see a unit's contents: it holds the unit, is its addressee, or may see items in it. */
    public boolean concerns(PackedUnit unit, Set<PartyId> own) {

        List<PackedUnit> around = unitRepository.around(unit.id());
        PackedUnit top = around.get(around.size() - 1);
        return own.contains(top.custody().custodian())
                || own.contains(top.custody().addressee())
                || unitRepository.contents(unit.id()).stream()
                        .map(ItemRun::run)
                        .anyMatch(run -> !run.state().status().isEmpty());
    }

    public boolean isSsccFree(Sscc sscc) {
        return session.createQuery("select count(l) from UnitLabel l where l.sscc = :sscc", Long.class)
                        .setParameter("sscc", sscc.value())
                        .getSingleResult()
                == 0;
    }

    /** The ids of the units directly inside these, in the order of their numbers. */
    public List<String> unitsInside(List<String> outerIds) {
        return Sql.of(
                        "SELECT u.id FROM (?) u LEFT JOIN unit_label l ON l.unit_id = u.id ORDER BY l.sscc, u.id",
                        UnitStockQueries.directlyInside(outerIds))
                .texts(session);
    }

    /** The ids of the units that have a number and items of the batch, in the order of their numbers; none for another brand's batch. */
    public List<String> labelledUnitsOfOwnBatch(BatchRef ref) {
        return Sql.of(
                        "SELECT u.id FROM (?) u JOIN unit_label l ON l.unit_id = u.id WHERE l.sscc IS NOT NULL AND EXISTS (SELECT 1 FROM code_batch WHERE ref = ?)"
                                + " ORDER BY l.sscc, u.id",
                        UnitStockQueries.withItemsOf(ref),
                        ref)
                .texts(session);
    }
}
