package com.jitrace.app.governance.legal;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Whether maps are shown, in the control database. */
@Dependent
class MapSettingRepository {
    private final Session session;

    @Inject
    MapSettingRepository(Session session) {
        this.session = session;
    }

    boolean areShown() {
        return Sql.of("SELECT COUNT(*) FROM map_setting WHERE NOT shown").number(session) == 0;
    }

    void save(boolean shown) {
        Sql.of("REPLACE INTO map_setting (id, shown) VALUES (1, ?)", shown).execute(session);
    }
}
