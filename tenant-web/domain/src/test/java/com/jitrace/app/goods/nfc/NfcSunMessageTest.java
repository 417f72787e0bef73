package com.jitrace.app.goods.nfc;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import com.jitrace.rules.OutsideData;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The examples are those of NXP's application note AN12196, with the keys of a new chip. */
class NfcSunMessageTest {
    private static final byte[] ZEROS = new byte[16];
    private static final String DATA = "EF963FF7828658A599F3041510671E88";
    private static final String MAC = "94EED9EE65337086";

    @Test
    void theExampleOpensAndNoChangeOfOneDigitDoes() {
        assertThat(NfcSunMessage.open(ZEROS, ZEROS, DATA, "", MAC)).contains(new NfcSunMessage("04DE5F1EACC040", 61));
        for (int at = 0; at < DATA.length() + MAC.length(); at++) {
            StringBuilder changed = new StringBuilder(DATA + MAC);
            changed.setCharAt(at, changed.charAt(at) == '0' ? '1' : '0');
            assertThat(NfcSunMessage.open(ZEROS, ZEROS, changed.substring(0, 32), "", changed.substring(32)))
                    .isEmpty();
        }
        assertThat(NfcSunMessage.open(ZEROS, ZEROS, "酒".repeat(32), "", MAC)).isEmpty();
        assertThat(NfcSunMessage.open(ZEROS, ZEROS, DATA, "", "")).isEmpty();
    }

    @Test
    void theExampleLinkGivesTheExampleSettings() {
        NfcTagContent content = new NfcTagContent("https://choose.url.com/ntag424");
        assertThat(content.ndefFile()).startsWith("0051D1014D5504").hasSize(2 * 0x53);
        assertThat(content.fileSettings()).isEqualTo("4000E0C1F121200000430000430000");
        assertThat(new NfcTagContent("https://" + "a".repeat(195)).fitsOnChip()).isTrue();
        assertThat(new NfcTagContent("https://" + "a".repeat(196)).fitsOnChip()).isFalse();
    }

    @Test
    void keysStayAsTheyAreSpecifiedBecauseTagsCannotBeWrittenAgain() {
        assertThat(new NfcTagKeys(new byte[32], new Code("7F3KQXSJM1BPHGQSPCDN")).key(1))
                .asHexString()
                .isEqualTo("024074DCD2D81E6F499B9EFADF96C85B");
    }

    @Test
    void thePublishedVectorsOpen() throws IOException {
        Path file = OutsideData.path("conformance/nfc-developer+sdm-backend/extracted/sun-vectors.sample.json");
        OutsideData.require(file);
        try (JsonReader reader = Json.createReader(Files.newBufferedReader(file))) {
            assertThat(reader.readObject().getJsonArray("cases").getValuesAs(JsonObject.class))
                    .isNotEmpty()
                    .allSatisfy(vector -> assertThat(open(vector))
                            .contains(new NfcSunMessage(vector.getString("uid"), vector.getInt("ctr"))));
        }
    }

    private static Optional<NfcSunMessage> open(JsonObject vector) {
        return NfcSunMessage.open(
                HexFormat.of().parseHex(vector.getString("meta_key")),
                HexFormat.of().parseHex(vector.getString("file_key")),
                vector.getString("picc_data"),
                vector.containsKey("enc") ? vector.getString("enc") + "&cmac=" : "",
                vector.getString("cmac"));
    }
}
