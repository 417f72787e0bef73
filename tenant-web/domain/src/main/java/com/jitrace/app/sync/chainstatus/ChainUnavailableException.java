package com.jitrace.app.sync.chainstatus;

import com.jitrace.chain.gateway.ChainStandstill;

/** A new decision was refused because the network certifies no blocks. The transaction is rolled back; REST answers 503, a page shows a sentence. */
public final class ChainUnavailableException extends RuntimeException {
    /** When the client should try again. */
    public static final int RETRY_AFTER_SECONDS = 5;

    private static final long serialVersionUID = 1L;

    private final transient ChainStandstill why;

    public ChainUnavailableException(ChainStandstill why) {
        super(why.sentence());
        this.why = why;
    }

    public ChainStandstill why() {
        return why;
    }
}
