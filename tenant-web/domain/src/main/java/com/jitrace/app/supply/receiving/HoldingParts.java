package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.hold.Holds;
import com.jitrace.app.supply.hold.PartHold;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Holds parts back because of their quality, and lifts holds. */
@ApplicationScoped
public class HoldingParts {
    /** Most rows in one list. */
    public static final int ROWS_MAX = Holds.ROWS_MAX;

    public static final int REASON_CHARACTERS_MAX = 300;

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final Ids ids;

    @Inject
    HoldingParts(Databases databases, CurrentUser user, Clock clock, Ids ids) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.ids = ids;
    }

    /** Holds parts back and returns the hold's id; empty when the target or the reason is invalid. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Optional<String> hold(PartHold.Target target, String reason) {
        SignedIn who = user.required();
        boolean lot = target.scope().equals(PartHold.LOT) && target.target().matches("[0-9a-f]{32}");
        boolean items = target.scope().equals(PartHold.ITEMS)
                && target.target().matches("[0-9A-Z]{5}")
                && target.first() >= 0
                && target.last() >= target.first();
        return (lot || items) && !reason.isBlank() && reason.length() <= REASON_CHARACTERS_MAX
                ? Optional.of(databases.of(who.organisation(), session -> hold(session, who, target, reason)))
                : Optional.empty();
    }

    /** The same in the caller's transaction; the caller has checked the target and the reason. */
    public String hold(Session session, SignedIn who, PartHold.Target target, String reason) {
        PartHold hold = new PartHold(ids.next(), target, reason, who, clock.millis());
        session.persist(hold);
        return hold.id();
    }

    /** Lifts a hold; false when there is no such hold in force, or when the same user placed it. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean lift(String id) {
        return lift(id, "");
    }

    /** The same with the reason, of up to 300 characters. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean lift(String id, String words) {
        if (words.length() > REASON_CHARACTERS_MAX) {
            return false;
        }
        SignedIn who = user.required();
        return databases.of(who.organisation(), session -> {
            DecisionLog.lock(session);
            PartHold hold =
                    session.find(PartHold.class, Sql.ascii(id), jakarta.persistence.LockModeType.PESSIMISTIC_WRITE);
            if (hold == null || !hold.isInForce() || hold.placedBy().equals(who.accountId())) {
                return false;
            }
            hold.lift(who, words, clock.millis());
            session.flush();
            new GateMemory(session).lifted(hold.target());
            return true;
        });
    }

    /** The holds in force. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<PartHold> inForce() {
        return inForce(0);
    }

    /** The same after the first {@code offset}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<PartHold> inForce(int offset) {
        return databases.of(user.required().organisation(), session -> new Holds(session).inForce(offset));
    }

    /** Every hold on this item or on its lot ("" = none), lifted or not. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<PartHold> everOn(String lot, String ref, int index) {
        return databases.of(
                user.required().organisation(),
                session -> session.createQuery(
                                "from PartHold h where h.target in (:lot, :ref) and :index between h.firstIndex and h.lastIndex order by h.placedAt",
                                PartHold.class)
                        .setParameter("lot", lot)
                        .setParameter("ref", ref)
                        .setParameter("index", index)
                        .setMaxResults(Holds.ROWS_MAX)
                        .list());
    }
}
