package com.jitrace.app.web.console.form;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import jakarta.enterprise.inject.spi.CDI;
import java.util.Locale;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A range of a batch in users' numbers, which begin with 1; an empty first or last number means the first or last item. {@link #selection} counts
 * from 0.
 */
public final class RangeForm {
    private final ToIntFunction<BatchRef> count;
    private String batch = "";
    private @Nullable Integer first;
    private @Nullable Integer last;

    public RangeForm() {
        this(ref -> CDI.current()
                .select(CodeLookup.class)
                .get()
                .findBatch(ref)
                .map(IssuedBatch::batchCount)
                .orElse(0));
    }

    /** @param count codes in a batch; 0 when there is no such batch */
    RangeForm(ToIntFunction<BatchRef> count) {
        this.count = count;
    }

    /** The range, counted from 0. It is not checked here; the use cases refuse ranges outside the batch. */
    public GoodsSelection.Range selection() {
        BatchRef ref = new BatchRef(batch.trim().toUpperCase(Locale.ROOT));
        return new GoodsSelection.Range(
                ref, first == null ? 0 : first - 1, last == null ? count.applyAsInt(ref) - 1 : last - 1);
    }

    public String getBatch() {
        return batch;
    }

    public void setBatch(@Nullable String batch) {
        this.batch = batch == null ? "" : batch;
    }

    public @Nullable Integer getFirst() {
        return first;
    }

    public void setFirst(@Nullable Integer first) {
        this.first = first;
    }

    public @Nullable Integer getLast() {
        return last;
    }

    public void setLast(@Nullable Integer last) {
        this.last = last;
    }
}
