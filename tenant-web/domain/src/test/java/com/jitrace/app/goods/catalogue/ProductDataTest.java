package com.jitrace.app.goods.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.table.FieldFault;
import com.jitrace.chain.entry.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProductDataTest {
    private static final ProductData FULL = new ProductData(
            "Estate Red",
            "",
            Map.of("wine.vintage", "2019"),
            List.of("ab".repeat(32)),
            List.of("A crown is embossed on the cap"),
            List.of(new ProductData.Vendor("Nordlicht", "DE-HH", "Hamburg", "https://nordlicht.example")),
            List.of(new ProductWebLink("pip", "zh-CN", "关于此酒", "https://helan.example/red")),
            List.of(
                    new ProductMediaLink("cd".repeat(32), "application/pdf", 120_000, "Serving", "en"),
                    new ProductMediaLink("ef".repeat(32), "video/webm", 4_200_000, "开瓶", "zh-CN")),
            Map.of());

    @Test
    void aNationwideVendorIsTypedAsItsCountry() {
        ProductForm form = new ProductForm(
                "09506000134352",
                "Red",
                "",
                Map.of(),
                List.of(),
                List.of(),
                Stream.of("cn", "中国", "China", "cn-sc", "XX")
                        .map(place -> new ProductForm.Vendor(place, place, "", ""))
                        .toList());

        assertThat(form.problems(attributes -> List.of()))
                .extracting(FieldFault::value)
                .containsExactly("XX");
        assertThat(form.sheet(Map.of(), Map.of()).vendors())
                .extracting(ProductData.Vendor::region)
                .containsExactly("CN", "CN", "CN", "CN-SC");
    }

    @Test
    void aSheetReadsBackAsItWasWritten() {
        String text = FULL.json().toString();
        assertThat(ProductData.parse(CanonicalJson.parse(text.getBytes(StandardCharsets.UTF_8))))
                .isEqualTo(FULL);
    }

    @Test
    void aSheetOfWordsAloneHasTheBytesItAlwaysHad() {
        assertThat(ProductData.of("Estate Red", "dry", Map.of("wine.vintage", "2019"))
                        .json())
                .hasToString(
                        "{\"attributes\":{\"wine.vintage\":\"2019\"},\"description\":\"dry\",\"name\":\"Estate Red\"}");
    }

    @Test
    void aCatalogueFileChangesTheWordsAndKeepsTheRest() {
        ProductData next = ProductData.of("Estate Red 2020", "", Map.of()).withTheRestOf(FULL);
        assertThat(next.name()).isEqualTo("Estate Red 2020");
        assertThat(next.vendors()).isEqualTo(FULL.vendors());
        assertThat(next.links()).isEqualTo(FULL.links());
        assertThat(next.media()).isEqualTo(FULL.media());
        assertThat(next.attributes()).isEqualTo(FULL.attributes());
    }

    @Test
    void aLinkThatIsNotHttpsIsRefused() {
        assertThatThrownBy(() -> new ProductData.Vendor("x", "DE-HH", "", "javascript:alert(1)"))
                .hasMessageContaining("https://");
    }

    @Test
    void aFurtherLinkHasATypeOfTheListALanguageATitleAndAnHttpsAddress() {
        assertThatThrownBy(() -> new ProductWebLink("handledBy", "en", "x", "https://a.example/"))
                .hasMessageContaining("type");
        assertThatThrownBy(() -> new ProductWebLink("pip", "English", "x", "https://a.example/"))
                .hasMessageContaining("language");
        assertThatThrownBy(() -> new ProductWebLink("pip", "en", " ", "https://a.example/"))
                .hasMessageContaining("title");
        for (String address : List.of("http://a.example/", "https://a.example/\r\nX: y", "https://u@a.example/", "")) {
            assertThatThrownBy(() -> new ProductWebLink("pip", "en", "x", address))
                    .hasMessageContaining("https://");
        }
    }

    @Test
    void aDraftNamesEveryFieldThatIsWrong() {
        ProductForm draft = new ProductForm(
                "9506000134353",
                " ",
                "",
                Map.of(),
                List.of(),
                List.of("", "x".repeat(201)),
                List.of(new ProductForm.Vendor("", "", "", ""), new ProductForm.Vendor("Shop", "Hamburg", "", "")),
                List.of(
                        new ProductForm.Link("pip", "en", "", ""),
                        new ProductForm.Link("pip", "en", "x", "ftp://a.example/")),
                List.of(
                        new ProductForm.Media("ab".repeat(32), "A title", "en"),
                        new ProductForm.Media("ab".repeat(32), " ", "en"),
                        new ProductForm.Media("ab", "A title", "english words")));
        assertThat(draft.problems(values -> List.of()))
                .extracting(problem -> problem.field() + " " + problem.code())
                .containsExactly(
                        "gtin import.not-a-gtin",
                        "name import.name-length",
                        "signs product.sign-length",
                        "vendors product.vendor-fault",
                        "links product.link-fault",
                        "media product.file-twice",
                        "media product.file-fault",
                        "media product.file-fault");
    }

    @Test
    void aFileIsWrittenWithWhatItIsAndItsTitlesLanguage() {
        assertThat(FULL.json().toString())
                .contains(
                        "\"media\":[{\"bytes\":120000,\"language\":\"en\",\"mediaType\":\"application/pdf\",\"sha256\":\""
                                + "cd".repeat(32) + "\",\"title\":\"Serving\"},");
        for (String type : List.of("text/html", "image/svg+xml", "")) {
            assertThatThrownBy(() -> new ProductMediaLink("cd".repeat(32), type, 1, "x", "en"))
                    .hasMessageContaining("media type");
        }
        List<ProductMediaLink> many =
                java.util.Collections.nCopies(9, FULL.media().get(0));
        assertThatThrownBy(() ->
                        new ProductData("x", "", Map.of(), List.of(), List.of(), List.of(), List.of(), many, Map.of()))
                .hasMessageContaining("up to 8 documents and videos");
    }

    @Test
    void aDraftsFilesGetTheirTypeAndLengthFromWhatWasTakenIn() {
        ProductForm draft = new ProductForm(
                "9506000134352",
                "Estate Red",
                "",
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new ProductForm.Media("cd".repeat(32), " Serving ", "en")));
        assertThat(draft.problems(values -> List.of())).isEmpty();
        assertThat(draft.sheet(Map.of("cd".repeat(32), new ProductForm.Held("application/pdf", 120_000)), Map.of())
                        .media())
                .containsExactly(FULL.media().get(0));
    }
}
