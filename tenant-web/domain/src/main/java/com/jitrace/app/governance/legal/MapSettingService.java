package com.jitrace.app.governance.legal;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.CachedControlDatabaseValue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/** Lets operators hide every map of the installation, because some countries allow only maps that they have approved. */
@ApplicationScoped
public class MapSettingService {
    private final MapSettingRepository setting;
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SecurityLog log;

    /** Held in memory, so that a page costs no query. */
    private final CachedControlDatabaseValue<Boolean> snapshot;

    @Inject
    MapSettingService(
            MapSettingRepository setting, UnitOfWork unitOfWork, SecurityLog log, Databases databases, Clock clock) {
        this.setting = setting;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.log = log;
        // until the setting could be read, no map is shown that may be forbidden
        this.snapshot = new CachedControlDatabaseValue<>(databases, clock, false, setting::areShown);
    }

    public boolean areShown() {
        return snapshot.get();
    }

    @Allowed(Role.OPERATOR)
    public void show(boolean shown) {
        RequestOrigin.requireRecentFactor();
        databases.inControlTransaction(() -> {
            setting.save(shown);
            return true;
        });
        snapshot.refresh();
        log.record(unitOfWork.user(), SecurityEvent.Kind.LEGAL_PAGE, shown ? "maps on" : "maps off");
    }
}
