package com.jitrace.app.goods.code;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class QrLabelTest {
    private static final String CODE = "7F3KQ00000000000000Z";
    private static final String GTIN = "09506000134352";
    private static final String LINK = "http://127.0.0.1:8080/01/" + GTIN + "/21/" + CODE;
    private static final Pattern RUN = Pattern.compile("M(\\d+) (\\d+)h(\\d+)v1h-(\\d+)z");
    private static final Pattern TEXT = Pattern.compile("<text [^>]*font-size=\"([0-9.]+)\"[^>]*>([^<]+)</text>");
    private static final Pattern SIZE = Pattern.compile("viewBox=\"0 0 (\\d+) ");

    /** Draws the label's path and reads it with an independent reader of QR codes. */
    @Test
    void theDrawnModulesAreTheDigitalLink() throws Exception {
        String svg = QrLabel.svg(LINK, GTIN, CODE);
        Matcher size = SIZE.matcher(svg);
        assertThat(size.find()).isTrue();
        int quiet = 4;
        BitMatrix modules = new BitMatrix(Integer.parseInt(size.group(1)) - 2 * quiet);
        Matcher run = RUN.matcher(svg);
        while (run.find()) {
            assertThat(run.group(3)).isEqualTo(run.group(4));
            modules.setRegion(
                    Integer.parseInt(run.group(1)) - quiet,
                    Integer.parseInt(run.group(2)) - quiet,
                    Integer.parseInt(run.group(3)),
                    1);
        }
        assertThat(new Decoder().decode(modules, null).getText()).isEqualTo(LINK);
    }

    /** Calculated with the widest expected letters. */
    @Test
    void theTextLiesOnItsLabelWhateverTheLink() {
        for (String site : List.of(
                "https://a.eu", "http://127.0.0.1:8080", "https://codes.a-rather-long-name-of-a-winery.example")) {
            String svg = QrLabel.svg(site + "/01/" + GTIN + "/21/" + CODE, GTIN, CODE);
            Matcher size = SIZE.matcher(svg);
            assertThat(size.find()).isTrue();
            int widthMillimetres = Integer.parseInt(size.group(1));
            Matcher text = TEXT.matcher(svg);
            int lines = 0;
            while (text.find()) {
                lines++;
                double letters = Double.parseDouble(text.group(1));
                assertThat(letters * QrLabel.LETTER_WIDTH * text.group(2).length())
                        .as("%s on a label of %d mm", text.group(2), widthMillimetres)
                        .isLessThanOrEqualTo(widthMillimetres - 2);
                assertThat(letters).as("letters that can be read, in mm").isGreaterThan(2);
            }
            assertThat(lines).isEqualTo(2);
        }
    }

    @Test
    void aPersonCanReadAndTypeWhatTheCodeSays() {
        assertThat(QrLabel.svg(LINK, GTIN, CODE))
                .contains(">(01)" + GTIN + "<", ">(21)" + CODE + "<")
                .doesNotContain("<script", "&");
    }
}
