package com.jitrace.app.web.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.resolver.DigitalLinkResolver;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** A GTIN cannot be found on the chain by trying all those of a prefix. */
class GtinsOffTheChainIT {
    @Test
    void aNewProductLeavesNoHashOfItsGtinAndItsLinkIsResolved() {
        TestBrand brand = TestBrand.shared();
        String gtin = brand.issued(brand.product("Tea"), 1).gtin();
        String key =
                "gtin." + Hash.over(gtin.getBytes(StandardCharsets.US_ASCII)).hex();
        assertThat(TestApplication.running().the(ChainGateway.class).state(key).value())
                .isEmpty();
        assertThat(TestApplication.running().the(DigitalLinkResolver.class).brandOf(gtin))
                .contains(brand.organisation.id());
    }
}
