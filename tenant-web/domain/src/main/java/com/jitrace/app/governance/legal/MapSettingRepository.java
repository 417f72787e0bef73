package com.jitrace.app.governance.legal;

import com.jitrace.app.organisation.tenancy.ControlSnapshot;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/** Whether maps are shown. It is held in memory, so that a page costs no query. */
@ApplicationScoped
class MapSettingRepository {
    private final Databases databases;
    private final ControlSnapshot<Boolean> shown;

    @Inject
    MapSettingRepository(Databases databases, Clock clock) {
        this.databases = databases;
        // until the setting could be read, no map is shown that may be forbidden
        this.shown = new ControlSnapshot<>(
                databases,
                clock,
                false,
                control -> Sql.of("SELECT COUNT(*) FROM map_setting WHERE NOT shown")
                                .number(control)
                        == 0);
    }

    boolean areShown() {
        return shown.get();
    }

    void save(boolean show) {
        databases.control(control -> {
            Sql.of("REPLACE INTO map_setting (id, shown) VALUES (1, ?)", show).execute(control);
            return true;
        });
        shown.refresh();
    }
}
