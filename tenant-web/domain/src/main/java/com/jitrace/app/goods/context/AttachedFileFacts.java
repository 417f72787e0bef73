package com.jitrace.app.goods.context;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.spi.packfile.PackFile;
import java.util.Set;

/** Tells rules which kinds of files the brand holds for items, in its open database. */
public interface AttachedFileFacts {
    /** For a brand whose rules name no file. */
    OfItems NONE = new OfItems() {
        @Override
        public Set<Integer> cuts() {
            return Set.of();
        }

        @Override
        public Set<String> kinds(int index, String lotId) {
            return Set.of();
        }
    };

    /** To be used while the database is open. */
    interface OfItems {
        /** The indices at which an item may have other files than the one before it. */
        Set<Integer> cuts();

        /** @param lotId "" without a lot */
        Set<String> kinds(int index, String lotId);
    }

    OfItems of(PackFile rules, BatchRef ref, IndexSpan items);
}
