package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.IndexSpan;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/** Parts first…last of a batch that one entry built into an item and a later one may have taken out. */
@Entity
@Table(name = "rm_part")
public class InstalledPartRange {
    /** The first entry about it that this organisation may see, and the first of the parts. */
    @Embeddable
    public record Id(long leafIndex, String partRef, int partFirst) implements Serializable {}

    /**
     * The entry that built parts in, or that took them out.
     *
     * @param leaf log index of the entry; 0 = not visible to this organisation, or not done yet
     * @param author party that did it, or ""
     * @param time of the block, milliseconds since 1970, UTC
     * @param region ISO 3166-2 region where it was done, or ""
     */
    public record Deed(long leaf, PartyId author, long time, String region) {
        public static final Deed UNTOLD = new Deed(0, PartyId.NONE, 0, "");
    }

    @EmbeddedId
    private Id id;

    private int partLast;
    private String parentRef;
    private int parentIndex;
    private long inLeaf;
    private String inAuthor;
    private long inTime;
    private String inRegion;
    private long outLeaf;
    private String outAuthor;
    private long outTime;
    private String outRegion;

    @SuppressWarnings("NullAway.Init")
    protected InstalledPartRange() {}

    private InstalledPartRange(Id id, int last, BatchRef parentRef, int parentIndex, Deed in, Deed out) {
        this.id = id;
        this.partLast = last;
        this.parentRef = parentRef.value();
        this.parentIndex = parentIndex;
        this.inLeaf = in.leaf();
        this.inAuthor = in.author().value();
        this.inTime = in.time();
        this.inRegion = in.region();
        this.outLeaf = out.leaf();
        this.outAuthor = out.author().value();
        this.outTime = out.time();
        this.outRegion = out.region();
    }

    public static InstalledPartRange in(BatchRef ref, IndexSpan parts, BatchRef parentRef, int parentIndex, Deed in) {
        return new InstalledPartRange(
                new Id(in.leaf(), ref.value(), parts.first()), parts.last(), parentRef, parentIndex, in, Deed.UNTOLD);
    }

    /** Parts that came out of an item, when this organisation could not see the entry that put them in. */
    public static InstalledPartRange out(BatchRef ref, IndexSpan parts, BatchRef parentRef, int parentIndex, Deed out) {
        return new InstalledPartRange(
                new Id(out.leaf(), ref.value(), parts.first()), parts.last(), parentRef, parentIndex, Deed.UNTOLD, out);
    }

    /**
     * Takes some of the parts out. This row keeps the first of its parts; the returned new rows have the others.
     *
     * @param gone within this row's parts
     */
    public List<InstalledPartRange> takeOut(IndexSpan gone, Deed out) {
        List<InstalledPartRange> more = new ArrayList<>(2);
        IndexSpan all = parts();
        if (gone.last() < all.last()) {
            more.add(piece(new IndexSpan(gone.last() + 1, all.last()), Deed.UNTOLD));
        }
        if (gone.first() == all.first()) {
            partLast = gone.last();
            outLeaf = out.leaf();
            outAuthor = out.author().value();
            outTime = out.time();
            outRegion = out.region();
        } else {
            partLast = gone.first() - 1;
            more.add(piece(gone, out));
        }
        return more;
    }

    private InstalledPartRange piece(IndexSpan span, Deed out) {
        return new InstalledPartRange(
                new Id(id.leafIndex(), id.partRef(), span.first()),
                span.last(),
                new BatchRef(parentRef),
                parentIndex,
                in(),
                out);
    }

    /** The parts' batch. */
    public BatchRef ref() {
        return new BatchRef(id.partRef());
    }

    public IndexSpan parts() {
        return new IndexSpan(id.partFirst(), partLast);
    }

    public int count() {
        return parts().count();
    }

    public BatchRef parentRef() {
        return new BatchRef(parentRef);
    }

    public int parentIndex() {
        return parentIndex;
    }

    public boolean inside() {
        return outLeaf == 0;
    }

    public Deed in() {
        return new Deed(inLeaf, new PartyId(inAuthor), inTime, inRegion);
    }

    public Deed out() {
        return new Deed(outLeaf, new PartyId(outAuthor), outTime, outRegion);
    }
}
