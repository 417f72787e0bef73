package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.FreshBrand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A brand of its own, because other walks expect few partners and an English console. */
@Tag("deep-app")
class DealerListIT {
    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    @Test
    void aDealerListIsImportedAndItsDealersAreFoundByNumber() {
        try (BrandOffice office = new BrandOffice(site)) {
            new DealerListWalk(office).walk();
        }
    }
}
