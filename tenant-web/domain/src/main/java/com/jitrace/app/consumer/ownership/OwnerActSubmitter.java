package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.chain.entry.OwnershipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Puts an owner's act into the brand's outbox: one for each owner sequence, because the chain would refuse each further one. */
@ApplicationScoped
public class OwnerActSubmitter {
    /** Hand-overs of one item in a day, and as many reports taken back: a journey must stay short enough for its proof. */
    static final int ACTS_A_DAY_MAX = 10;

    /** Acts that protect the owner are never limited. */
    private static final Set<String> LIMITED = Set.of("transfer", "found", "withdraw", "renounce");

    private final Databases databases;
    private final Outbox outbox;
    private final LastOwnerActRepository lastOwnerActRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    OwnerActSubmitter(
            Databases databases,
            Outbox outbox,
            LastOwnerActRepository lastOwnerActRepository,
            OutboxRepository outboxRepository) {
        this.databases = databases;
        this.outbox = outbox;
        this.lastOwnerActRepository = lastOwnerActRepository;
        this.outboxRepository = outboxRepository;
    }

    /** Runs work in the brand's database while no other request works on this item. */
    public <T> T alone(OwnableItem item, Supplier<T> work) {
        return databases.inTransaction(item.issued().brand(), () -> {
            lastOwnerActRepository.lockItem(item.id());
            return work.get();
        });
    }

    public <T> T read(OwnableItem item, Supplier<T> work) {
        return databases.inTransaction(item.issued().brand(), work);
    }

    /** Whether an act is on its way that the item does not show yet. */
    public boolean isWaiting(OwnableItem item) {
        return read(item, () -> waiting(item).isPresent());
    }

    /** Call it within {@link #alone}. Gives the owner sequence after the act; the same act again is answered like the first time. */
    OwnerRequestResult<Long> carry(OwnableItem item, OwnershipStatement act) {
        return carry(item, act, () -> List.of(act));
    }

    /** @param batch the act with the statements that become final together with it */
    OwnerRequestResult<Long> carry(OwnableItem item, OwnershipStatement act, Supplier<List<Statement>> batch) {
        String digest = Hash.over(act.body().canonical()).hex();
        Optional<LastOwnerActRepository.LastAct> waiting = waiting(item);
        if (waiting.isPresent()) {
            return waiting.get().digest().equals(digest)
                    ? OwnerRequestResult.of(item.sequence() + 1)
                    : OwnerRequestRefusalReason.ACT_WAITING.answer();
        } else if (LIMITED.contains(act.type()) && withinADay(item, act.type()) >= ACTS_A_DAY_MAX) {
            return OwnerRequestRefusalReason.TOO_OFTEN.answer();
        }
        long id = outbox.addForOwner(item.issued().brand(), item.brandParty(), batch.get());
        lastOwnerActRepository.setLastAct(item.sequence(), digest, id, item.id());
        return OwnerRequestResult.of(item.sequence() + 1);
    }

    /** Call it within {@link #alone}. Gives the row of the outbox with which the brand announces a new key or a step of a dispute. */
    public long announce(OwnableItem item, SignedInUser who, OwnershipStatement notice) {
        return outbox.add(item.issued().brand(), item.brandParty(), "ownership", who, List.of(notice));
    }

    private Optional<LastOwnerActRepository.LastAct> waiting(OwnableItem item) {
        return lastOwnerActRepository
                .lastAct(item.id())
                .filter(last -> last.sequence() >= item.sequence()
                        && outboxRepository.refused(last.outboxId()).isEmpty());
    }

    private static long withinADay(OwnableItem item, String act) {
        long from = item.now() - Duration.ofDays(1).toMillis();
        return item.verdict().events().stream()
                .filter(event -> event.act().equals(act) && event.blockTime() > from)
                .count();
    }
}
