package com.jitrace.app.testing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.code.ItemCodeAccessService.RevealedCodes;
import com.jitrace.app.identifier.BatchRef;
import java.util.List;
import java.util.stream.IntStream;

/** The codes of a batch, as its brand's labels show them. */
public final class TestCodes {
    private TestCodes() {}

    /** Leaves no entry in the security log. */
    public static RevealedCodes of(String ref) {
        ItemCodeAccessService itemCodeAccessService = TestApplication.running().the(ItemCodeAccessService.class);
        return itemCodeAccessService
                .open(
                        itemCodeAccessService
                                .findBatch(new BatchRef(ref))
                                .orElseThrow()
                                .brand(),
                        CodePurpose.APPROVED_FILE,
                        new BatchRef(ref),
                        0)
                .orElseThrow();
    }

    public static List<Code> first(String ref, int count) {
        return of(ref).codes(IntStream.range(0, count));
    }
}
