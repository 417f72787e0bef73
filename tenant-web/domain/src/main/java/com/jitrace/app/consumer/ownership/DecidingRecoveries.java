package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Caller;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.Owner;
import com.jitrace.chain.entry.RecoveryNotice;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The brand's side of a recovery: it announces the new key on the chain, or declines. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class DecidingRecoveries {
    private static final int ROWS_MAX = 25;

    /** A case with what the record says of its item. */
    public record CaseFile(RecoveryCase request, OwnableItem item, RecoveryCase.Stage stage) {}

    private final Databases databases;
    private final OwnableItems items;
    private final OwnerRelay relay;
    private final Outbox outbox;
    private final CurrentUser user;

    @Inject
    DecidingRecoveries(Databases databases, OwnableItems items, OwnerRelay relay, Outbox outbox, CurrentUser user) {
        this.databases = databases;
        this.items = items;
        this.relay = relay;
        this.outbox = outbox;
        this.user = user;
    }

    /** The oldest cases that wait for a decision, then the newest others. */
    public List<CaseFile> all() {
        return Stream.of(
                        Sql.of("decision = 'ASKED' ORDER BY asked_at LIMIT ?", ROWS_MAX),
                        Sql.of("decision <> 'ASKED' ORDER BY asked_at DESC LIMIT ?", ROWS_MAX))
                .flatMap(this::files)
                .toList();
    }

    public long waiting() {
        return databases.of(
                user.required().organisation(),
                Sql.of("SELECT COUNT(*) FROM owner_recovery WHERE decision = 'ASKED'")::number);
    }

    private Stream<CaseFile> files(Sql condition) {
        return databases.of(user.required().organisation(), session -> RecoveryCase.where(session, condition)).stream()
                .flatMap(one -> items.find(one.code()).stream()
                        .map(item -> new CaseFile(one, item, relay.read(item, session -> one.stage(session, item)))));
    }

    public OwnerAnswer<RecoveryCase.Stage> decide(String id, boolean announce) {
        SignedIn who = user.required();
        Caller.requireRecentFactor();
        Sql undecided = Sql.of("id = ? AND decision = 'ASKED'", Sql.ascii(id));
        Optional<CaseFile> file = files(undecided).findFirst();
        if (file.isEmpty()) {
            return OwnerRefusal.NOTHING_TO_DO.answer();
        }
        OwnableItem item = file.get().item();
        // a second announcement replaces the first; one that was never finished must not block the item for good
        if (announce
                && item.verdict()
                        .owner()
                        .flatMap(Owner::recovery)
                        .filter(running -> running.from() > item.now())
                        .isPresent()) {
            return OwnerRefusal.RECOVERY_RUNNING.answer();
        }
        RecoveryCase.Stage decision = announce ? RecoveryCase.Stage.ANNOUNCED : RecoveryCase.Stage.DECLINED;
        RecoveryNotice notice =
                new RecoveryNotice(item.name(), file.get().request().key(), Optional.empty());
        return relay.alone(item, session -> {
            if (RecoveryCase.where(session, undecided).isEmpty()) {
                return OwnerRefusal.NOTHING_TO_DO.answer();
            }
            long outboxId = announce
                    ? outbox.add(session, who.organisation(), item.brandParty(), "ownership", who, List.of(notice))
                    : 0;
            Sql.of(
                            "UPDATE owner_recovery SET decision = ?, outbox_id = ?, words = '' WHERE ?",
                            decision.name(),
                            outboxId,
                            undecided)
                    .execute(session);
            return OwnerAnswer.of(decision);
        });
    }
}
