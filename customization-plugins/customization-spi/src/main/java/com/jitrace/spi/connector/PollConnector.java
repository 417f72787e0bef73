package com.jitrace.spi.connector;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Asks another system for its new documents. The times of two polls overlap, and the platform drops what it has seen. */
public interface PollConnector extends Connector {
    /**
     * @param rows how many records the other system gave, including those that became no document
     * @param newestChange among those records, by the other system's clock; {@link Instant#EPOCH} without any
     * @param more whether to ask for the next page
     * @param cursor where the next page starts, for a system that has no offsets; or ""
     */
    record PollPage(List<TradeDocument> documents, int rows, Instant newestChange, boolean more, String cursor) {
        public PollPage {
            documents = List.copyOf(documents);
            Objects.requireNonNull(newestChange);
            Objects.requireNonNull(cursor);
        }

        public PollPage(List<TradeDocument> documents, int rows, Instant newestChange, boolean more) {
            this(documents, rows, newestChange, more, "");
        }
    }

    /** One page of the records that changed since that time, in the order of their ids, without the first {@code offset} ones. */
    Conversation<PollPage> poll(Instant since, int offset, Map<String, String> settings);

    /** Is called in place of {@link #poll} after a page with a cursor. */
    default Conversation<PollPage> pollAfter(Instant since, String cursor, Map<String, String> settings) {
        throw new UnsupportedOperationException("a connector that returns cursors must implement pollAfter");
    }
}
