package com.jitrace.app.restore;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.release.UnnamedLotQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Tells a brand which of its items have lost their lot number in a restore. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class LotsLostInRestoreService {
    public static final int RANGES_MAX = 1_000;

    private final UnitOfWork unitOfWork;
    private final UnnamedLotQueries unnamedLotQueries;

    @Inject
    LotsLostInRestoreService(UnitOfWork unitOfWork, UnnamedLotQueries unnamedLotQueries) {
        this.unitOfWork = unitOfWork;
        this.unnamedLotQueries = unnamedLotQueries;
    }

    public boolean anyToName() {
        return unitOfWork.inTransaction(unnamedLotQueries::anyToName);
    }

    public List<UnnamedLotQueries.Range> ranges() {
        return unitOfWork.inTransaction(() -> unnamedLotQueries.ranges(RANGES_MAX));
    }
}
