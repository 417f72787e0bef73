package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import org.hibernate.Session;

/** Counts the items that were checked on some days. */
@Dependent
public class ScannedItemQueries {

    private final Session session;

    @Inject
    ScannedItemQueries(Session session) {
        this.session = session;
    }

    public static boolean areKept(LocalDate day, LocalDate today) {
        return !day.isBefore(today.minusDays(CheckBulkWriteRepository.KEPT_DAYS));
    }

    /**
     * @param batches a subquery for their refs
     * @param countries none for everywhere; checks without a place always count
     */
    public long count(Sql batches, LocalDate first, LocalDate last, List<String> countries) {
        Sql checked = Sql.of(
                        "ref IN (?) AND epoch_day BETWEEN ? AND ? AND checks > 0",
                        batches,
                        first.toEpochDay(),
                        last.toEpochDay())
                .andIf(!countries.isEmpty(), "place = '' OR LEFT(place, 2) IN (?)", countries);
        return Sql.of("SELECT COUNT(DISTINCT ref, item_index) FROM item_check_day WHERE ?", checked)
                .number(session);
    }
}
