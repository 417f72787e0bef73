package com.jitrace.app.consumer.dispute;

import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.chain.entry.ItemReference;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Optional;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A request that the brand decides about an item's registration. Both parties' words are erased by the decision. */
@Entity
@Table(name = "owner_dispute")
@DynamicUpdate
public class DisputeCase {
    public enum Outcome {
        OPEN,
        DECLINED,
        ACCEPTED
    }

    @Id
    private String id;

    private String item;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String buyerKey;

    private String buyerWords;
    private String holderWords;

    @Convert(converter = EpochMillisConverter.class)
    private Instant openedAt;

    @Enumerated(EnumType.STRING)
    private Outcome decision;

    private long outboxId;

    @SuppressWarnings("NullAway.Init")
    protected DisputeCase() {}

    /** Replaces the holder's earlier answer. */
    void answer(String words) {
        holderWords = words;
    }

    void eraseBuyerWords() {
        buyerWords = "";
    }

    /** The brand's step is on its way to the chain in this row of the outbox. */
    void noteAnnouncement(long submission) {
        outboxId = submission;
    }

    void close(Outcome outcome) {
        decision = outcome;
        buyerWords = "";
        holderWords = "";
    }

    public String getId() {
        return id;
    }

    public ItemReference getItem() {
        return ItemReference.parse(item);
    }

    /** Empty if no buyer opened it. */
    public Optional<String> getBuyerKey() {
        return Optional.ofNullable(buyerKey);
    }

    public String getBuyerWords() {
        return buyerWords;
    }

    public String getHolderWords() {
        return holderWords;
    }

    public Instant getOpenedAt() {
        return openedAt;
    }

    public Outcome getDecision() {
        return decision;
    }

    /** Of the brand's last step on the chain, or 0. */
    public long getOutboxId() {
        return outboxId;
    }
}
