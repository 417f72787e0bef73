package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.movement.step.Action;
import com.jitrace.app.goods.movement.step.Step;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.limit.group.RequestGroups;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.WorkOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.hibernate.Session;
import org.hibernate.exception.JDBCConnectionException;

/**
 * Checks the small sales that reach an organisation at the same time as one list, and writes them in one transaction. Each stays a decision of its own
 * user. A sale that the list does not accept is repeated alone, so that its refusal does not depend on the others.
 */
@ApplicationScoped
class SimultaneousSales {
    private static final Logger LOG = Logger.getLogger(SimultaneousSales.class.getName());
    private static final int CODES_MAX = 20;
    private static final Duration WAIT_MAX = Duration.ofMillis(100);

    /** Few, because they would wait with their leaders for a frozen database, and scans need the server's threads then. */
    private static final int FOLLOWERS_MAX = 24;

    /** All that rules and outbox learn about the user from the thread that works for the group. */
    private record Key(OrganisationId organisation, Set<Role> roles, WorkOrigin origin, boolean commitsLate) {}

    private record Sale(SignedIn who, SellGoods command, Map<String, String> values, Supplier<Recorded> alone) {
        Step step(int row) {
            return new Step(
                    row, new Action.Sell(), command.goods(), Optional.of(command.where()), command.at(), values);
        }
    }

    /** A result is what is left to do on the request's own thread. */
    private final RequestGroups<Key, Sale, Supplier<Recorded>> groups;

    private final Databases databases;
    private final StepChecker checker;
    private final StepWriter writer;
    private final CurrentUser user;

    @Inject
    SimultaneousSales(Databases databases, StepChecker checker, StepWriter writer, CurrentUser user) {
        this(databases, checker, writer, user, WAIT_MAX);
    }

    SimultaneousSales(Databases databases, StepChecker checker, StepWriter writer, CurrentUser user, Duration waitMax) {
        this.groups = new RequestGroups<>(waitMax, FOLLOWERS_MAX);
        this.databases = databases;
        this.checker = checker;
        this.writer = writer;
        this.user = user;
    }

    /** @param alone checks and writes this sale without others */
    Recorded record(SignedIn who, SellGoods command, Map<String, String> values, Supplier<Recorded> alone) {
        boolean small = command.goods() instanceof Selection.Codes(List<String> typed) && typed.size() <= CODES_MAX;
        // the place at a listed site depends on the brand of the goods, which only the planner looks up
        if (!small || !command.where().byBrand().isEmpty()) {
            return alone.get();
        }
        Key key = new Key(who.organisation(), who.roles(), user.origin(), databases.commitsLate());
        return groups.run(key, new Sale(who, command, values, alone), sales -> recordAll(key, sales))
                .get();
    }

    private List<Supplier<Recorded>> recordAll(Key key, List<Sale> sales) {
        if (sales.size() == 1) {
            Recorded recorded = sales.getFirst().alone().get();
            return List.of(() -> recorded);
        }
        Map<Integer, Supplier<Recorded>> accepted = together(key, sales);
        return IntStream.range(0, sales.size())
                .mapToObj(row -> accepted.getOrDefault(row, sales.get(row).alone()))
                .toList();
    }

    /** Empty if the list fails for a reason that may lie in one sale. A lost connection or a failed commit fails all. */
    private Map<Integer, Supplier<Recorded>> together(Key key, List<Sale> sales) {
        AtomicBoolean mayBeCommitted = new AtomicBoolean();
        try {
            List<Step> steps = IntStream.range(0, sales.size())
                    .mapToObj(row -> sales.get(row).step(row))
                    .toList();
            Map<Integer, CheckedSteps> accepted = checker.checkRequests(key.organisation(), steps);
            Map<Integer, Supplier<Recorded>> results = new HashMap<>();
            if (key.commitsLate()) {
                // each request stores its answer in the transaction of its sale
                accepted.forEach((row, checked) -> results.put(
                        row,
                        () -> databases.of(
                                key.organisation(), writer.of(sales.get(row).who(), checked))));
            } else if (!accepted.isEmpty()) {
                Function<Session, Map<Integer, Recorded>> write =
                        writer.ofRequests(accepted, row -> sales.get(row).who());
                databases
                        .of(key.organisation(), write.andThen(written -> {
                            mayBeCommitted.set(true);
                            return written;
                        }))
                        .forEach((row, recorded) -> results.put(row, () -> recorded));
            }
            return results;
        } catch (RuntimeException e) {
            if (mayBeCommitted.get() || e instanceof JDBCConnectionException) {
                throw e;
            }
            LOG.log(Level.FINE, "simultaneous sales failed together; each is repeated alone", e);
            return Map.of();
        }
    }
}
