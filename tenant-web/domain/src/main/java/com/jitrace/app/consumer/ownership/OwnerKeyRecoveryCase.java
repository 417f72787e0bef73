package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A person's request that the brand gives an item a new key. */
@Entity
@Table(name = "owner_recovery")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // queries read some fields
public class OwnerKeyRecoveryCase {
    /** The first three are stored; the others follow from the record. */
    public enum Stage {
        ASKED,
        DECLINED,
        ANNOUNCED,
        DUE,
        STOPPED,
        DONE
    }

    @Id
    private String id;

    private String item;
    private String code;
    private String newKey;
    private String words;

    @Convert(converter = EpochMillisConverter.class)
    private Instant askedAt;

    @Enumerated(EnumType.STRING)
    private Stage decision;

    /** Of the announcement, or 0. */
    private long outboxId;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String firstOperator;

    @SuppressWarnings("NullAway.Init")
    protected OwnerKeyRecoveryCase() {}

    /** @param isOnItsWay whether the announcement in a row of the outbox can still reach the item */
    Stage stage(OwnableItem ownable, LongPredicate isOnItsWay) {
        Optional<ItemOwnership> owner = ownable.verdict().owner();
        if (owner.filter(now -> now.key().equals(newKey)).isPresent()) {
            return Stage.DONE;
        } else if (decision != Stage.ANNOUNCED) {
            return decision;
        }
        return owner.flatMap(ItemOwnership::recovery)
                .filter(announced -> announced.key().equals(newKey))
                .map(announced -> announced.from() <= ownable.now() ? Stage.DUE : Stage.ANNOUNCED)
                .orElseGet(() -> isOnItsWay.test(outboxId) ? Stage.ANNOUNCED : Stage.STOPPED);
    }

    /** Notes an operator's yes, and returns the account that said it first. */
    String approveAs(String operator) {
        if (firstOperator == null) {
            firstOperator = operator;
        }
        return firstOperator;
    }

    void announce(long submission) {
        decision = Stage.ANNOUNCED;
        outboxId = submission;
        words = "";
    }

    void decline() {
        decision = Stage.DECLINED;
        words = "";
    }

    public String getId() {
        return id;
    }

    public String getCode() {
        return code;
    }

    public String getNewKey() {
        return newKey;
    }

    /** Why the brand should believe it; erased by the decision. */
    public String getWords() {
        return words;
    }

    public Instant getAskedAt() {
        return askedAt;
    }
}
