package com.jitrace.app.consumer.tap;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.nfc.TagKeys;
import java.util.List;
import org.junit.jupiter.api.Test;

class TapReceiptTest {
    private static final TagKeys KEYS = new TagKeys(new byte[32], new Code("7F3KQXSJM1BPHGQSPCDN"));
    private static final TagTapStatus TAP = new TagTapStatus(TagTapStatus.Result.REUSED, 7);
    private static final String RECEIPT = TapReceipt.of(TAP, KEYS, "phone", 0);

    @Test
    void itHoldsForItsItemBrowserAndTimeAlone() {
        long end = TapReceipt.VALID.toMillis();
        TagKeys ofAnother = new TagKeys(new byte[32], new Code("7F3KQK0PCNC5J1HKDMC9"));
        assertThat(TapReceipt.read(RECEIPT, KEYS, "phone", end - 1)).isEqualTo(TAP);
        assertThat(List.of(
                        TapReceipt.read(RECEIPT, KEYS, "phone", end),
                        TapReceipt.read(RECEIPT, KEYS, "tablet", 0),
                        TapReceipt.read(RECEIPT, ofAnother, "phone", 0),
                        TapReceipt.read(RECEIPT.replace("REUSED", "FRESH"), KEYS, "phone", 0),
                        TapReceipt.read("FRESH", KEYS, "phone", 0)))
                .containsOnly(new TagTapStatus(TagTapStatus.Result.EARLIER, 0));
    }
}
