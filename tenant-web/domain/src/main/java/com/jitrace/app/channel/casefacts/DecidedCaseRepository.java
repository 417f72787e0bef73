package com.jitrace.app.channel.casefacts;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The items and checks of cases as they were at their decision, in the caller's transaction on the brand's database. */
@Dependent
public class DecidedCaseRepository {
    private final Session session;

    @Inject
    DecidedCaseRepository(Session session) {
        this.session = session;
    }

    public void insert(Alert decided, AlertCaseItems items, List<DailyCheckCount> checks) {
        Sql.of("REPLACE INTO decided_case (alert_id, state) VALUES (?, ?)", decided.id(), items.cut() ? "CUT" : "WHOLE")
                .execute(session);
        Sql.insert(
                session,
                "INSERT INTO decided_case_item (alert_id, ref, first_index, last_index, case_number, pallet_number, shipped_at, sender,"
                        + " order_number, despatch, places, regions, holder, has_city, decided_at)",
                items.lines().stream().map(line -> row(decided, line)).toList(),
                "");
        Sql.insert(
                session,
                "INSERT INTO decided_case_check (alert_id, epoch_day, place, region, guessed, checks, has_city, decided_at)",
                checks.stream().map(day -> row(decided, day)).toList(),
                "");
    }

    private static List<Object> row(Alert decided, CaseItemGroup line) {
        List<CheckPlace> regions = CheckPlace.regions(line.places());
        return List.of(
                decided.id(),
                line.items().ref(),
                line.items().first(),
                line.items().last(),
                line.caseNumber(),
                line.palletNumber(),
                line.shipment().at(),
                line.shipment().sender(),
                line.shipment().order(),
                line.shipment().despatch(),
                CheckPlace.write(line.places()),
                CheckPlace.write(regions),
                line.holder(),
                !regions.equals(line.places()),
                decided.changedAt());
    }

    private static List<Object> row(Alert decided, DailyCheckCount day) {
        CheckPlace place = day.place();
        return List.of(
                decided.id(),
                day.day().toEpochDay(),
                place.area(),
                place.region(),
                place.guessed(),
                day.checks(),
                !place.division().isEmpty(),
                decided.changedAt());
    }

    boolean isKept(Alert alert) {
        return !alert.isOpen() && !state(alert).equals("PENDING");
    }

    boolean hasAllItems(Alert alert) {
        return !alert.isOpen() && state(alert).equals("WHOLE");
    }

    private String state(Alert alert) {
        return Sql.of("SELECT state FROM decided_case WHERE alert_id = ?", alert.id())
                .first(session, row -> row.getString("state"))
                .orElse("PENDING");
    }

    AlertCaseItems items(Alert alert) {
        return new AlertCaseItems(
                Sql.of("SELECT * FROM decided_case_item WHERE alert_id = ? ORDER BY id", alert.id())
                        .list(
                                session,
                                row -> new CaseItemGroup(
                                        new ItemNumberRange(
                                                new BatchRef(row.getString("ref")),
                                                row.getInt("first_index"),
                                                row.getInt("last_index")),
                                        row.getString("case_number"),
                                        row.getString("pallet_number"),
                                        new CaseItemGroup.Shipment(
                                                row.getLong("shipped_at"),
                                                row.getString("sender"),
                                                row.getString("order_number"),
                                                row.getString("despatch")),
                                        CheckPlace.read(row.getString("places")),
                                        row.getString("holder"))),
                !hasAllItems(alert));
    }

    /** Rows whose cities were erased are added to that of their region. */
    List<DailyCheckCount> checks(Alert alert) {
        return Sql.of(
                        "SELECT epoch_day, place, guessed, SUM(checks) AS total FROM decided_case_check WHERE alert_id = ?"
                                + " GROUP BY epoch_day, place, guessed ORDER BY MIN(id)",
                        alert.id())
                .list(
                        session,
                        row -> new DailyCheckCount(
                                LocalDate.ofEpochDay(row.getLong("epoch_day")),
                                new CheckPlace(row.getString("place"), row.getBoolean("guessed")),
                                row.getInt("total")));
    }

    boolean hasPending() {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM decided_case WHERE state = 'PENDING')")
                        .number(session)
                == 1;
    }

    /** The alert of one case that is decided and not yet copied. */
    Optional<Long> lockPending() {
        return Sql.of("SELECT alert_id FROM decided_case WHERE state = 'PENDING' LIMIT 1 FOR UPDATE")
                .first(session, row -> row.getLong("alert_id"));
    }
}
