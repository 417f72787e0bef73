package com.jitrace.app.organisation.suspension;

/**
 * The operators have stopped a brand's new work. Only the use cases that begin such work ask for it, so sales and verdicts pay nothing.
 *
 * @param since milliseconds since 1970
 */
public record BrandSuspension(long since, String reason) {
    /** The key of the text with which new work is refused. */
    public static final String REFUSAL = "customer.suspended";
}
