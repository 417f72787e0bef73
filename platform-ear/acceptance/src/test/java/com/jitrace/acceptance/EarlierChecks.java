package com.jitrace.acceptance;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Gives a code a past, because the checks of one day never make it amber. */
public final class EarlierChecks {
    private EarlierChecks() {}

    /** Six consumers checked this item yesterday, without naming a place. No verdict on its batch may have been asked yet. */
    public static void sixYesterday(FreshBrand site, String batch, int index) {
        try (Connection connection = site.connect(site.brand().team().database());
                PreparedStatement insert = connection.prepareStatement("""
                        INSERT INTO item_check_sum (ref, item_index, checks, first_month, epoch_day, reader_points, crowded_days)
                        VALUES (?, ?, 6, LEFT(UTC_DATE() - INTERVAL 1 DAY, 7), UNIX_TIMESTAMP() DIV 86400 - 1, 30, 1)""")) {
            insert.setString(1, batch);
            insert.setInt(2, index);
            insert.executeUpdate();
        } catch (SQLException e) {
            throw new AssertionError("the earlier checks of " + batch + "/" + index, e);
        }
    }
}
