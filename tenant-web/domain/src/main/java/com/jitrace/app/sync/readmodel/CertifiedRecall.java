package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.text.IndexSpan;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A recall on the chain: of a product, a lot, a batch, a unit, or items of a batch. */
@Entity
@Table(name = "rm_recall")
public class CertifiedRecall {
    /** Index of the entry in the log, and the number of the flag within the entry. */
    @Embeddable
    public record Id(long leafIndex, int part) implements Serializable {}

    /**
     * The recalled goods.
     *
     * @param scope product, lot, batch, unit or items
     * @param target id of the product, lot or unit, or the batch's ref
     * @param first first index of the items; 0 unless scope is items
     * @param last last index of the items; the largest integer unless scope is items
     */
    public record Target(String scope, String target, int first, int last) {
        public static Target whole(String scope, String target) {
            return new Target(scope, target, 0, Integer.MAX_VALUE);
        }
    }

    @EmbeddedId
    private Id id;

    private String scope;
    private String target;
    private int firstIndex;
    private int lastIndex;
    private String reason;
    private String doc;
    private long blockTime;
    private long liftedAt;
    private long liftedLeaf;

    @SuppressWarnings("NullAway.Init")
    protected CertifiedRecall() {}

    public CertifiedRecall(Id id, Target target, String reason, String doc, long blockTime) {
        this.id = id;
        this.scope = target.scope();
        this.target = target.target();
        this.firstIndex = target.first();
        this.lastIndex = target.last();
        this.reason = reason;
        this.doc = doc;
        this.blockTime = blockTime;
    }

    public long leafIndex() {
        return id.leafIndex();
    }

    /** Whether it names the product, the lot, the batch or some of the items of this run. Recalls of a unit that contains them are not considered. */
    public boolean concerns(ProductId product, BatchRef ref, ItemStateRun run) {
        return switch (scope) {
            case "product" -> target.equals(product.value());
            case "lot" -> target.equals(run.state().lot());
            case "batch", "items" ->
                target.equals(ref.value()) && run.span().overlaps(new IndexSpan(firstIndex, lastIndex));
            default -> false;
        };
    }

    public Target target() {
        return new Target(scope, target, firstIndex, lastIndex);
    }

    /** The brand's short code for the reason. */
    public String reason() {
        return reason;
    }

    /** SHA-256 of the recall's document, or "". */
    public String doc() {
        return doc;
    }

    public long blockTime() {
        return blockTime;
    }

    public boolean lifted() {
        return liftedAt > 0;
    }

    public void lift(long at, long leaf) {
        liftedAt = at;
        liftedLeaf = leaf;
    }

    /** The same recall for other goods. */
    public CertifiedRecall about(Id newId, Target other) {
        return new CertifiedRecall(newId, other, reason, doc, blockTime);
    }

    /** Log index of the entry that lifted it; 0 while it is in force. */
    public long liftedLeaf() {
        return liftedLeaf;
    }
}
