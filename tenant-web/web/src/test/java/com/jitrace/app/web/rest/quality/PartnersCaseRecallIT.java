package com.jitrace.app.web.rest.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A brand recalls a case that a partner has packed by the SSCC on its label. */
class PartnersCaseRecallIT {
    private static final String SSCC = "395060000000000214";
    private static final Body CASE = Body.of("unit", SSCC);
    private static final Body RECALL = CASE.and("reason", "It was dropped").and("remedy", "Return it");

    @Test
    void theRecallReachesAllThatWasInTheCaseAndOnlyItsBrandCanAskForIt() {
        TestBrand brand = TestBrand.fresh("Orchard");
        TestPartner wholesaler = brand.newPartner("Repacker");
        wholesaler.authorise(TestPartner.scope("receive", "pack", "sell"));
        Batch juice = brand.released(brand.product("Juice"), 4);
        wholesaler.holds(juice.all());
        wholesaler.distributor.record("packings", juice.items(1, 2).and("sscc", SSCC));
        wholesaler.distributor.record("sales", juice.items(2, 2).in(TestPartner.REGION));
        wholesaler.revokeAll();

        assertThat(TestBrand.shared().admin.post("recalls", RECALL).status()).isEqualTo(404);
        brand.approved("recalls", RECALL);
        assertThat(recalled(juice)).containsExactly(1, 2);

        brand.approved("recalls/lifts", CASE);
        assertThat(recalled(juice)).isEmpty();
    }

    private static List<Integer> recalled(Batch batch) {
        return IntStream.range(0, batch.codes().size())
                .filter(item -> batch.state(item).equals("RECALLED"))
                .boxed()
                .toList();
    }
}
