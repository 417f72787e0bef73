package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.FreshBrand;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Measures the consumer's page on a cheap phone in a slow network. */
@Tag("benchmark")
class SlowPhoneIT {
    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    @Test
    void theLargestThingIsThereSoon() {
        for (String state : List.of("MATCH", "OPEN", "SOLD", "RECALLED", "UNKNOWN")) {
            new SlowPhone(site).paintsInTime(state, site.item(state));
        }
    }
}
