package com.jitrace.app.channel.casefacts;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class CaseFactTables implements TableOwner {
    private static final Duration CITY_KEPT = Duration.ofDays(400);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("case_item").exported(),
                DatabaseTable.ofOrganisation("decided_case").exported(),
                DatabaseTable.ofOrganisation("decided_case_item")
                        .exported()
                        .erasedAfter(CITY_KEPT, "decided_at", "has_city = 1", "has_city = 0, places = regions"),
                DatabaseTable.ofOrganisation("decided_case_check")
                        .exported()
                        .erasedAfter(CITY_KEPT, "decided_at", "has_city = 1", "has_city = 0, place = region"),
                DatabaseTable.ofOrganisation("partner_goods_report").exported());
    }
}
