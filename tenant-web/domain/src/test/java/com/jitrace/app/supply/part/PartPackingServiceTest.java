package com.jitrace.app.supply.part;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.packing.CasePackingService;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.testing.TestWorks;
import org.junit.jupiter.api.Test;

class PartPackingServiceTest {
    @Test
    void aSupplierPacksAllCasesOrNoneWithNumbersOfTheManufacturer() {
        TestWorks works = new TestWorks(6);
        works.register(0, 5, "L-1", TestWorks.GOOD);
        assertThat(works.pack(4, 5, 2)).hasSize(1);

        CasePackingService.Outcome overlapping = works.supplier(
                PartPackingService.class,
                partPackingService ->
                        partPackingService.pack(new GoodsSelection.Range(works.ref, 0, 5), 2, TestWorks.PLACE));
        works.settle();

        assertThat(overlapping).isInstanceOf(CasePackingService.Stopped.class);
        assertThat(works.supplier(CaseLabelService.class, CaseLabelService::cases))
                .hasSize(1);
        String prefix = works.maker.gtin(0).substring(0, 8);
        assertThat(works.pack(0, 3, 2)).hasSize(3).doesNotHaveDuplicates().allMatch(sscc -> sscc.startsWith(prefix));
    }
}
