package com.jitrace.app.consumer.tap;

/**
 * What a check knows of an item's tag.
 *
 * @param counter the chip's, or 0 without a valid message
 */
public record TagTapStatus(Result result, int counter) {
    public enum Result {
        /** The tag signed a counter that is higher than all before. */
        FRESH,
        /** The signature is right, but this counter or a later one was seen before. */
        REUSED,
        /** The item's tag did not sign it. */
        INVALID,
        /** Fresh, but more than one chip has signed with this item's keys. */
        SEVERAL_CHIPS,
        /** The page was opened without a tap. */
        NONE,
        /** The page was opened by a tap too long ago, or in another browser. */
        EARLIER
    }
}
