package com.jitrace.app.web.rest.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.notification.GoodsNames;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import org.junit.jupiter.api.Test;

/** The names of goods in notifications and requests. */
class GoodsNamesIT {
    private static final TestBrand BRAND = TestBrand.shared();

    @Test
    void aLotThatIsCalledLikeABatchOfAnotherProductIsNotMistakenForIt() {
        Batch tea = BRAND.issued(BRAND.product("Named tea"), 1);
        Batch wine = BRAND.issued(BRAND.product("Named wine"), 1);
        BRAND.admin.record("releases", wine.all().and("lot", tea.ref()));
        GoodsNames names = TestApplication.running().the(GoodsNames.class);

        assertThat(names.of(BRAND.organisation.id(), tea.ref())).isEqualTo("Named wine");
        assertThat(names.ofBatch(BRAND.organisation.id(), tea.ref())).isEqualTo("Named tea");
    }
}
