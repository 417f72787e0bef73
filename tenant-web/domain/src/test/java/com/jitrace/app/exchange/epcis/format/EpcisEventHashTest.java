package com.jitrace.app.exchange.epcis.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.OutsideData;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpcisEventHashTest {
    private static final Path EXAMPLES =
            OutsideData.path("conformance/RalphTro+epcis-event-hash-generator/tests/examples");

    /** The hashes are those of tests/examples/expected/CBV2.0 in github.com/RalphTro/epcis-event-hash-generator, as revised in 2026. */
    @ParameterizedTest
    @CsvSource({
        "ReferenceEventHashAlgorithm.xml, 6ae96341e0acc6d7a261364751f60e68278a81cdf51da0abb6b4e617014e39d7",
                "ReferenceEventHashAlgorithm.jsonld, 6ae96341e0acc6d7a261364751f60e68278a81cdf51da0abb6b4e617014e39d7",
        "ReferenceEventHashAlgorithm2.xml, 271565c346ae2fb28c4583c4dca4ab4772d465eb4e0b6e548d77d8b49377d95c",
                "ReferenceEventHashAlgorithm2.jsonld, 271565c346ae2fb28c4583c4dca4ab4772d465eb4e0b6e548d77d8b49377d95c",
        "ReferenceEventHashAlgorithm3.xml, 3ae14c02c4bdc220cc31942cf804f6845eb8dec96ba6483391c92a9b165f9329",
                "ReferenceEventHashAlgorithm3.jsonld, 3ae14c02c4bdc220cc31942cf804f6845eb8dec96ba6483391c92a9b165f9329",
        "epcisDocWithSingleEvent.jsonld, ffa491b16867e34a7791a8d5389d826afc24e63a121026b6a4004ace38631b4b",
                "epcisDocWithAllGS1Keys.jsonld, 40744f32beff53a4bf5bb5956d465cb52de5bbcc9f131409d8efb903b04d9351"
    })
    void theHashIsThatOfTheReference(String file, String hash) throws IOException {
        OutsideData.require(EXAMPLES);
        EpcisDocument document =
                EpcisDocument.read(new ByteArrayInputStream(Files.readAllBytes(EXAMPLES.resolve(file))));
        assertThat(document.faults()).isEmpty();
        assertThat(document.events().values())
                .isNotEmpty()
                .allSatisfy(event -> assertThat(event.hash())
                        .as(EpcisEventHash.preHash(event.event()))
                        .isEqualTo(hash));
    }

    @Test
    void theVectorOfTheSpecificationHolds() throws IOException {
        List<String> blocks =
                List.of(Files.readString(Path.of(System.getProperty("jitrace.root", ".."), "docs/spec/epcis.md"))
                        .replace("\n", "")
                        .split("```(json)?", -1));
        assertThat(EpcisEventHash.preHash(EpcisEvent.of(blocks.get(1)))).isEqualTo(blocks.get(3));
        assertThat(EpcisEventHash.of(EpcisEvent.of(blocks.get(1)))).isEqualTo(blocks.get(5));
    }

    @ParameterizedTest
    @CsvSource({
        "https://shop.example/p/01/4012345123456/10/A/21/7?17=311231, /01/04012345123456/21/7",
        "urn:epc:id:sgtin:4012345.012345.a.b%2F(, /01/04012345123456/21/a.b%2F%28",
        "urn:epc:id:sgln:4012345.00011.0, /414/4012345000115",
        "urn:epc:class:lgtin:4012345.012345.007, /01/04012345123456/10/007"
    })
    void eachSpellingOfAnIdentifierGivesOneLink(String written, String path) {
        assertThat(Epc.canonical(written)).isEqualTo(Epc.HOST + path);
    }

    @Test
    void aSingleXmlEventKeepsItsSpecialCharacters() {
        String xml = "<ObjectEvent schemaVersion='2.0'><eventTime>2031-01-01T00:00:00Z</eventTime>"
                + "<eventTimeZoneOffset>+01:00</eventTimeZoneOffset><epcList/><action>ADD</action>"
                + "<x:a xmlns:x='urn:x'>&lt;&amp;&#13;茶</x:a></ObjectEvent>";
        assertThat(EpcisDocument.read(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)))
                        .events()
                        .values())
                .map(kept -> kept.event().word("x:a"))
                .containsExactly("<&\r茶");
    }
}
