package com.jitrace.app.governance.legal;

import com.jitrace.app.organisation.tenancy.ControlSnapshot;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import org.hibernate.Session;

/** Whether maps are shown. It is held in memory, so that a page costs no query. */
@ApplicationScoped
class MapSettingRepository {
    private final Databases databases;
    private final ControlSnapshot<Boolean> shown;
    private final Session session;

    @Inject
    MapSettingRepository(Databases databases, Clock clock, Session session) {
        this.databases = databases;
        // until the setting could be read, no map is shown that may be forbidden
        this.shown = new ControlSnapshot<>(
                databases,
                clock,
                false,
                () -> Sql.of("SELECT COUNT(*) FROM map_setting WHERE NOT shown").number(session) == 0);
        this.session = session;
    }

    boolean areShown() {
        return shown.get();
    }

    void save(boolean show) {
        databases.inControlTransaction(() -> {
            Sql.of("REPLACE INTO map_setting (id, shown) VALUES (1, ?)", show).execute(session);
            return true;
        });
        shown.refresh();
    }
}
