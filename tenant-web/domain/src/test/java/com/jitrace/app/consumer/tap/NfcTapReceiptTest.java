package com.jitrace.app.consumer.tap;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.nfc.NfcTagKeys;
import java.util.List;
import org.junit.jupiter.api.Test;

class NfcTapReceiptTest {
    private static final NfcTagKeys KEYS = new NfcTagKeys(new byte[32], new Code("7F3KQXSJM1BPHGQSPCDN"));
    private static final TagTapStatus TAP = new TagTapStatus(TagTapStatus.Result.REUSED, 7);
    private static final String RECEIPT = NfcTapReceipt.of(TAP, KEYS, "phone", 0);

    @Test
    void itHoldsForItsItemBrowserAndTimeAlone() {
        long end = NfcTapReceipt.VALID.toMillis();
        NfcTagKeys ofAnother = new NfcTagKeys(new byte[32], new Code("7F3KQK0PCNC5J1HKDMC9"));
        assertThat(NfcTapReceipt.read(RECEIPT, KEYS, "phone", end - 1)).isEqualTo(TAP);
        assertThat(List.of(
                        NfcTapReceipt.read(RECEIPT, KEYS, "phone", end),
                        NfcTapReceipt.read(RECEIPT, KEYS, "tablet", 0),
                        NfcTapReceipt.read(RECEIPT, ofAnother, "phone", 0),
                        NfcTapReceipt.read(RECEIPT.replace("REUSED", "FRESH"), KEYS, "phone", 0),
                        NfcTapReceipt.read("FRESH", KEYS, "phone", 0)))
                .containsOnly(new TagTapStatus(TagTapStatus.Result.EARLIER, 0));
    }
}
