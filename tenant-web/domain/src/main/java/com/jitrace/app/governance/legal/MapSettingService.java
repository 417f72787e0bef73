package com.jitrace.app.governance.legal;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Lets operators hide every map of the installation, because some countries allow only maps that they have approved. */
@ApplicationScoped
public class MapSettingService {
    private final MapSettingRepository setting;
    private final UnitOfWork unitOfWork;
    private final SecurityLog log;

    @Inject
    MapSettingService(MapSettingRepository setting, UnitOfWork unitOfWork, SecurityLog log) {
        this.setting = setting;
        this.unitOfWork = unitOfWork;
        this.log = log;
    }

    public boolean areShown() {
        return setting.areShown();
    }

    @Allowed(Role.OPERATOR)
    public void show(boolean shown) {
        Caller.requireRecentFactor();
        setting.save(shown);
        log.record(unitOfWork.user(), SecurityEvent.Kind.LEGAL_PAGE, shown ? "maps on" : "maps off");
    }
}
