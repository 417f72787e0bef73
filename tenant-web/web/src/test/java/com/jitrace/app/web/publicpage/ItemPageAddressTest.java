package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ItemPageAddressTest {
    @ParameterizedTest
    @CsvSource({
        "/01/09506000134352/21/ABC,/01/09506000134352/21/ABC",
        "/01/09506000134352/21/abc/,/01/09506000134352/21/abc",
        "/01/9506000134352/21/ABC,/01/09506000134352/21/ABC",
        "/01/09506000134352/21/a%2Fb,/01/09506000134352/21/a%2Fb",
        "/01/09506000134352/22/V/10/L/21/ABC,/01/09506000134352/21/ABC",
        "/01/09506000134352/21/a+b,/01/09506000134352/21/a%2Bb",
        "/c/ABC,/c/ABC",
        "/c/%E7%A0%81/,/c/%E7%A0%81",
    })
    void aLinkIsReadAndWrittenAgain(String path, String again) {
        assertThat(ItemPageAddress.ofPath(path).map(ItemPageAddress::path)).contains(again);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/01/095/21/ABC",
                "/01/09506000134352/21/",
                "/01/09506000134352/21/ABC/10/L",
                "/01/0950600013435x/21/ABC",
                "/c/",
                "/c/%zz",
                "/c/%20",
                "/"
            })
    void whatIsNoLinkIsNone(String path) {
        assertThat(ItemPageAddress.ofPath(path)).isEmpty();
    }

    @Test
    void aReportHasAStatusPageAndAPaperForWhoeverKnowsItsToken() {
        String token = "0f".repeat(16);
        String report = "/report/01/09506000134352/21/ABC";
        ProblemReportUrl paper =
                ProblemReportUrl.of(report + "/evidence.pdf", token).orElseThrow();
        assertThat(paper.paper()).isTrue();
        assertThat(paper.statusLink()).isEqualTo(report + "/status#" + token);
        assertThat(ProblemReportUrl.of(paper.statusPath(), token)).get().returns(false, ProblemReportUrl::paper);
        assertThat(ProblemReportUrl.of(report + "/" + token + "/evidence.pdf", token))
                .as("as earlier releases gave it out")
                .contains(paper);
        assertThat(ProblemReportUrl.of(report + "/evidence.pdf", ""))
                .as("no paper without a token")
                .isEmpty();
    }

    @Test
    void aSerialHasALimit() {
        assertThat(ItemPageAddress.ofPath("/c/" + "A".repeat(ItemPageAddress.SERIAL_CHARS_MAX)))
                .isPresent();
        assertThat(ItemPageAddress.ofPath("/c/" + "A".repeat(ItemPageAddress.SERIAL_CHARS_MAX + 1)))
                .isEmpty();
    }

    @Test
    void aTypedCodeLosesItsGapsAndAPastedLinkItsHost() {
        assertThat(ItemPageAddress.ofTyped(" 7QK2M-abcd efgh "))
                .contains(new ItemPageAddress(Optional.empty(), "7QK2Mabcdefgh"));
        assertThat(ItemPageAddress.ofTyped("HTTPS://ID.EXAMPLE.COM/01/09506000134352/21/ABC?x=1"))
                .contains(new ItemPageAddress(Optional.of("09506000134352"), "ABC"));
        assertThat(ItemPageAddress.ofTyped("https://example.com/menu")).isEmpty();
        assertThat(ItemPageAddress.ofTyped("https://exa mple.com/01/09506000134352/21/ABC"))
                .isEmpty();
        assertThat(ItemPageAddress.ofTyped("  ")).isEmpty();
        assertThat(ItemPageAddress.ofTyped("x".repeat(501))).isEmpty();
    }
}
