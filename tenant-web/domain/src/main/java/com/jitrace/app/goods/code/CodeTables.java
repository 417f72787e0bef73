package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class CodeTables implements TableOwner {

    private static final Duration COUNTS_KEPT = Duration.ofDays(2);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("code_batch").exported().versioned(),
                DatabaseTable.ofOrganisation("code_download").exported(),
                DatabaseTable.ofOrganisation("code_quota"),
                DatabaseTable.ofOrganisation("code_read")
                        .withKey("day_start", "reader", "purpose", "ref")
                        .deletedAfter(COUNTS_KEPT, "day_start"),
                DatabaseTable.ofOrganisation("code_tree"),
                DatabaseTable.ofOrganisation("hidden_code_range").exported().versioned());
    }
}
