package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Checks and records commands. A selection may contain items of several brands: each brand's share is signed by the party as which this
 * organisation acts for that brand. What the validators would certainly refuse is refused before anything is written.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class RecordingMovements {
    private final Databases databases;
    private final MovementPlanner planner;
    private final CurrentUser user;

    @Inject
    RecordingMovements(Databases databases, MovementPlanner planner, CurrentUser user) {
        this.databases = databases;
        this.planner = planner;
        this.user = user;
    }

    /** The known reasons against the command; writes nothing. */
    public List<Refusal> check(MovementCommand command) {
        return switch (planner.plan(user.required(), command)) {
            case MovementPlan.Ready ready -> List.of();
            case MovementPlan.Refused refused -> refused.refusals();
        };
    }

    /** Checks the command, and writes its decision in one transaction of the organisation's database. */
    public Recorded record(MovementCommand command) {
        SignedIn who = user.required();
        return switch (planner.plan(who, command)) {
            case MovementPlan.Ready ready -> databases.of(who.organisation(), ready.write());
            case MovementPlan.Refused refused -> new Recorded.NotRecorded(refused.refusals());
        };
    }
}
