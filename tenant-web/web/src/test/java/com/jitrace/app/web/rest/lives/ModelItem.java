package com.jitrace.app.web.rest.lives;

import com.jitrace.app.web.testing.Batch;

/** What a person with a notebook would know about an item. */
final class ModelItem {
    final Batch batch;
    final int index;
    final String lot;

    /** The party that holds it, has sent it, or has sold it. */
    String holder;

    /** The party that it is on its way to, or "". */
    String addressee = "";

    boolean sold;
    boolean packed;

    /** The case that it is or was in, or "". */
    String box = "";

    /** The code of the part in it, or "". */
    String part = "";

    ModelItem(Batch batch, int index, String lot, String holder) {
        this.batch = batch;
        this.index = index;
        this.lot = lot;
        this.holder = holder;
    }

    String code() {
        return batch.code(index);
    }

    boolean isInStock() {
        return !sold && addressee.isEmpty();
    }

    boolean isUnderWay() {
        return !addressee.isEmpty();
    }

    @Override
    public String toString() {
        return batch.ref() + "/" + index;
    }
}
