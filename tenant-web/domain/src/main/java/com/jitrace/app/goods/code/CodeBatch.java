package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;

/** A batch of codes that a brand ordered. Its codes are derived from the wrapped key and never stored. */
@Entity
@Table(name = "code_batch")
public class CodeBatch {
    /** The progress of the order. The outbox and the read model tell what the chain has of it. */
    public enum State {
        /** The quota is reserved, and a job is computing the commitment. */
        ORDERED,
        /** The issue is in the outbox. */
        SENT,
        /** Cancelled or failed; its quota is free again. */
        GIVEN_UP
    }

    @Id
    private String ref;

    private String productId;
    private String gtin;
    private int count;
    private String licenceId;
    private String root;
    private byte[] wrappedKey;
    private long outboxId;
    private String orderedBy;
    private long orderedAt;

    @Enumerated(EnumType.STRING)
    private State state;

    private @Nullable String jobId;

    @SuppressWarnings("NullAway.Init")
    protected CodeBatch() {}

    CodeBatch(BatchRef ref, ProductId productId, Gtin gtin, int count, String licenceId) {
        this.ref = ref.value();
        this.productId = productId.value();
        this.gtin = gtin.value();
        this.count = count;
        this.licenceId = licenceId;
        this.root = "";
        this.wrappedKey = new byte[0];
        this.orderedBy = "";
        this.state = State.ORDERED;
    }

    /** Reserves the codes; the job then computes the commitment with this key. */
    CodeBatch ordered(String job, byte[] newWrappedKey, String by, long at) {
        state = State.ORDERED;
        jobId = job;
        wrappedKey = newWrappedKey;
        orderedBy = by;
        orderedAt = at;
        return this;
    }

    void sent(CommitmentTree tree, long outboxRow) {
        root = tree.root().hex();
        outboxId = outboxRow;
        state = State.SENT;
    }

    void givenUp() {
        if (state == State.ORDERED) {
            state = State.GIVEN_UP;
        }
    }

    public State state() {
        return state;
    }

    /** The job that computes the commitment; "" for old orders that had none. */
    public String jobId() {
        return jobId == null ? "" : jobId;
    }

    /** The five symbols that every code of the batch starts with. */
    public BatchRef ref() {
        return new BatchRef(ref);
    }

    public ProductId productId() {
        return new ProductId(productId);
    }

    public Gtin gtin() {
        return new Gtin(gtin);
    }

    public int count() {
        return count;
    }

    public String licenceId() {
        return licenceId;
    }

    /** Merkle tree hash (RFC 6962) over the items' commitments, 64 hex digits; "" until the job has computed it. */
    public String root() {
        return root;
    }

    byte[] wrappedKey() {
        return wrappedKey;
    }

    /** The row in the brand's outbox with the state of the issue; 0 until the job has added it. */
    public long outboxId() {
        return outboxId;
    }

    public String orderedBy() {
        return orderedBy;
    }

    public long orderedAt() {
        return orderedAt;
    }
}
