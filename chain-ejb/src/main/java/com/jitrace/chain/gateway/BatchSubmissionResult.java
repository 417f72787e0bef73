package com.jitrace.chain.gateway;

import com.jitrace.chain.entry.BatchRefusal;

/** A node's immediate answer to a submitted batch. */
public sealed interface BatchSubmissionResult {
    /** The batch waits for a block. Submitting it again returns the same receipt. */
    record Accepted(BatchReceipt receipt) implements BatchSubmissionResult {}

    record Refused(BatchRefusal refusal) implements BatchSubmissionResult {}

    /** The pool is full, or the node is at a standstill or has halted; the client should try again later. */
    record Busy(long retryAfterMillis, String why) implements BatchSubmissionResult {}
}
