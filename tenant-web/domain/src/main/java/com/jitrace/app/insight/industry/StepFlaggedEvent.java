package com.jitrace.app.insight.industry;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;

/**
 * A pack has found something in a final step.
 *
 * @param entry batch id, colon, index
 * @param severity STOP, WARN or NOTE
 * @param goods the first items that it is about, like "7F3KQ/0-11"
 * @param detail in English
 */
public record StepFlaggedEvent(String entry, String pack, String code, String severity, String goods, String detail)
        implements DomainEvent {
    static final String TYPE = "pack.finding";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return Hash.over(String.join(" ", entry, pack, code).getBytes(StandardCharsets.UTF_8))
                .hex();
    }
}
