package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class BackgroundTables implements TableOwner {
    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofControlDatabase("web_node_heartbeat")
                .withKey("node")
                .deletedAfter(Duration.ofDays(1), "beat_at"));
    }
}
