package com.jitrace.app.goods.movement;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.Projector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Supplier;

/** Looks for refusals in an organisation's read model, which may lag behind the chain. */
@ApplicationScoped
public class StaleRefusalChecker {
    private final Databases databases;
    private final Projector projector;

    @Inject
    StaleRefusalChecker(Databases databases, Projector projector) {
        this.databases = databases;
        this.projector = projector;
    }

    /** After a hit the model is brought up to date and read again. */
    public <T> List<T> confirmed(OrganisationId self, Supplier<List<T>> look) {
        List<T> found = databases.readOnly(self, look);
        if (found.isEmpty()) {
            return found;
        }
        projector.follow(self);
        return databases.inTransaction(self, look);
    }
}
