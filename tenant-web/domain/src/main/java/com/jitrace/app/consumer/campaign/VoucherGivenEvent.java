package com.jitrace.app.consumer.campaign;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * A buyer has got a voucher. All of the brand's users can read events, so it is named by its hash.
 *
 * @param item like 7F3KQ/12
 */
public record VoucherGivenEvent(String campaign, String item, String product, String voucherSha256, int unused)
        implements DomainEvent {
    public static final String TYPE = "voucher.given";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return item;
    }
}
