package com.jitrace.chain.gateway;

/** What validators can hold against the one that orders the blocks. */
public enum LeaderFault {
    INVALID_BLOCK("invalid-block", "proposed an invalid block"),
    TWO_BLOCKS("two-blocks", "proposed two blocks for one height"),
    /** An honest leader on an overloaded machine can cause this, too. */
    BATCH_LEFT_OUT("batch-left-out", "kept a valid batch waiting");

    private final String code;
    private final String words;

    LeaderFault(String code, String words) {
        this.code = code;
        this.words = words;
    }

    /** The name in JSON. */
    public String code() {
        return code;
    }

    /** For logs: continues a sentence that begins with the leader's name. */
    public String words() {
        return words;
    }
}
