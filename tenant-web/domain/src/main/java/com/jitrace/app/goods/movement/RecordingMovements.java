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
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hibernate.Session;

/**
 * Checks and records commands. A selection may contain items of several brands: each brand's share is signed by the party as which this
 * organisation acts for that brand. What the validators would certainly refuse is refused before anything is written.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class RecordingMovements {
    private final Databases databases;
    private final MovementPlanner planner;
    private final ListChecker listChecker;
    private final ListPlanner listPlanner;
    private final CurrentUser user;

    @Inject
    RecordingMovements(
            Databases databases,
            MovementPlanner planner,
            ListChecker listChecker,
            ListPlanner listPlanner,
            CurrentUser user) {
        this.databases = databases;
        this.planner = planner;
        this.listChecker = listChecker;
        this.listPlanner = listPlanner;
        this.user = user;
    }

    /** The known reasons against the command; writes nothing. */
    public List<Refusal> check(MovementCommand command) {
        return planner.plan(user.required(), command) instanceof MovementPlan.Refused refused
                ? refused.refusals()
                : List.of();
    }

    /** Checks the command, and writes its decision in one transaction of the organisation's database. */
    public Recorded record(MovementCommand command) {
        SignedIn who = user.required();
        MovementPlan plan = planner.plan(who, command);
        return plan instanceof MovementPlan.Refused refused
                ? new Recorded.NotRecorded(refused.refusals())
                : databases.of(who.organisation(), writer(plan));
    }

    /** Finds the known reason against each row; writes nothing. */
    public MovementList.Checked check(MovementList list) {
        SignedIn who = user.required();
        MovementPlanner.requireRoleForList(who, list.act());
        return listChecker.check(who, list);
    }

    /** The labels of the units out of which the accepted rows ship or sell only some items. */
    public List<String> openedUnits(MovementList.Checked list) {
        return listChecker.opened(userOf(list), list.act(), list.accepted());
    }

    /**
     * Records the accepted rows of a list that was checked just now, as one decision.
     *
     * @param transaction the caller's work in that transaction, such as a guard against repeats; it calls the supplier at most once to write the
     *     rows, and is repeated when the transaction loses a race
     */
    public <T> T record(MovementList.Checked list, BiFunction<Session, Supplier<Recorded>, T> transaction) {
        SignedIn who = userOf(list);
        Function<Session, Recorded> write = writer(listPlanner.plan(who, list));
        return databases.of(who.organisation(), session -> transaction.apply(session, () -> write.apply(session)));
    }

    private SignedIn userOf(MovementList.Checked list) {
        SignedIn who = user.required();
        MovementPlanner.requireRoleForList(who, list.act());
        if (!who.organisation().equals(list.organisation())) {
            throw new IllegalArgumentException("the list was checked for another organisation");
        }
        return who;
    }

    private static Function<Session, Recorded> writer(MovementPlan plan) {
        return switch (plan) {
            case MovementPlan.Ready ready -> ready.write();
            case MovementPlan.Deferred deferred -> deferred.prepare().get().write();
            case MovementPlan.Refused refused -> session -> new Recorded.NotRecorded(refused.refusals());
        };
    }
}
