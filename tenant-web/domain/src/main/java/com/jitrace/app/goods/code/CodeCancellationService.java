package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Cancels a brand's codes that were never released, such as misprints or lost rolls of labels. This is final and does not restore quota. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class CodeCancellationService {
    /** Most codes in one cancellation. */
    public static final int CODES_MAX = ChainLimits.ENTRY_ITEMS_MAX;

    public sealed interface Cancellation permits Waiting, NotCancelled {}

    /** Recorded, and on its way to the chain. */
    public record Waiting(long outboxId, int codes) implements Cancellation {}

    /**
     * Nothing was cancelled.
     *
     * @param code key of the text that says what to do
     */
    public record NotCancelled(String code, String argument) implements Cancellation {}

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final Outbox outbox;
    private final CurrentUser user;
    private final Clock clock;

    @Inject
    CodeCancellationService(
            Databases databases, ReadModelQueries readModelQueries, Outbox outbox, CurrentUser user, Clock clock) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.outbox = outbox;
        this.user = user;
        this.clock = clock;
    }

    /** Cancels items first…last (both included) of a batch, if none of them was released. */
    public Cancellation cancel(BatchRef ref, int first, int last) {
        SignedInUser who = user.required();
        return databases.inTransaction(who.organisation(), () -> {
            Optional<CertifiedBatch> batch = readModelQueries.batch(ref);
            if (batch.isEmpty()) {
                return new NotCancelled("capture.unknown-batch", "");
            }
            if (first < 0 || last < first || last >= batch.get().count()) {
                return new NotCancelled("capture.range", "");
            }
            if (last - first + 1 > CODES_MAX) {
                return new NotCancelled("cancel.too-many", String.format("%,d", CODES_MAX));
            }
            boolean untouched = readModelQueries.runs(ref, first, last).stream()
                    .allMatch(run -> run.state().status().equals(ItemState.ISSUED));
            return untouched
                    ? send(who, batch.get(), IndexRanges.of(first, last))
                    : new NotCancelled("cancel.not-issued", "");
        });
    }

    private Cancellation send(SignedInUser who, CertifiedBatch batch, IndexRanges ranges) {
        CancelStatement cancel = new CancelStatement(
                new EventGoods.Loose(List.of(new BatchItems(batch.ref().value(), ranges))),
                EventDetails.none().withAt(clock.millis()));
        long row = outbox.add(who.organisation(), batch.brand(), "cancel", who, List.of(cancel));
        return new Waiting(row, ranges.count());
    }
}
