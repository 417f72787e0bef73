package com.jitrace.chain.entry;

/**
 * Why a batch was refused.
 *
 * @param entry index of the refused entry in the batch, or -1 if the batch as a whole is refused
 * @param detail text for a person; contains ids and numbers, never personal data
 */
public record BatchRefusal(RefusalReason reason, int entry, String detail) {
    public BatchRefusal {
        if (entry < -1) {
            throw new IllegalArgumentException("entry " + entry);
        }
    }
}
