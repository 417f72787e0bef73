package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import org.hibernate.Session;

/** Keeps the sums of checks from which a brand's numbers are read: by product, region and day, and by item. */
record CheckSums(Session session, CountingChecks.Checked item, long epochDay) {
    void add(String region) {
        ofDay(region, 1);
        Sql.of(
                        "INSERT INTO item_check_sum (ref, item_index, checks) VALUES (?, ?, 1) ON DUPLICATE KEY UPDATE checks = checks + 1",
                        item.ref(),
                        item.index())
                .execute(session);
    }

    /** A check that was counted without a region has got one. */
    void place(String region) {
        ofDay("", -1);
        ofDay(region, 1);
    }

    private void ofDay(String region, int more) {
        Sql.of(
                        "INSERT INTO check_day (epoch_day, product_id, place, checks) SELECT ?, product_id, ?, ? FROM code_batch"
                                + " WHERE ref = ? ON DUPLICATE KEY UPDATE checks = GREATEST(0, checks + ?)",
                        epochDay,
                        region,
                        Math.max(0, more),
                        item.ref(),
                        more)
                .execute(session);
    }
}
