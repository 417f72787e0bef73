package com.jitrace.app.goods.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShopExportTest {
    @Test
    void variantsOfShopifyGetTheirProductsWordsWithoutHtml() {
        CatalogueFile.Content content = read("""
                Handle,Title,Body (HTML),Option1 Name,Option1 Value,Variant Barcode,Image Src
                red,Valley red,<p>Aged in <b>oak</b> &amp; steel</p><ul><li>dry</li></ul><script>x()</script>,Size,750 ml,'9506000134352,a.jpg
                red,,,,1.5 l,'9506000134369,
                red,,,,,,b.jpg
                white,Hill white,,Title,Default Title,9506000134376,
                """);

        assertThat(content.problems()).isEmpty();
        assertThat(content.rows())
                .extracting(
                        CatalogueFile.Row::number,
                        row -> row.sheet().name(),
                        row -> row.sheet().description())
                .containsExactly(
                        tuple(2, "Valley red, 750 ml", "Aged in oak & steel\ndry"),
                        tuple(3, "Valley red, 1.5 l", "Aged in oak & steel\ndry"),
                        tuple(5, "Hill white", ""));
        assertThat(content.notes()).contains(Sentence.of("table.shop-left-out", 1));
    }

    @Test
    void aParentOfWooCommerceIsLeftOut() {
        CatalogueFile.Content content = read("""
                ID,Type,"GTIN, UPC, EAN, or ISBN",Name,Description
                10,variable,,Valley red,All sizes
                11,variation,9506000134352,Valley red - 750 ml,Dry\\nAged
                """);

        assertThat(content.problems()).isEmpty();
        assertThat(content.rows())
                .extracting(row -> row.gtin().value(), row -> row.sheet().description())
                .containsExactly(tuple("09506000134352", "Dry\nAged"));
    }

    @Test
    void inAnotherCatalogueTagsStayWithANote() {
        CatalogueFile.Content content = read("gtin,name,title,description\n9506000134352,Red,Other,<p>Dry</p>\n");

        assertThat(content.rows().getFirst().sheet().description()).isEqualTo("<p>Dry</p>");
        assertThat(content.notes()).contains(Sentence.of("table.tags", 2));
    }

    private static CatalogueFile.Content read(String text) {
        return CatalogueFile.read(
                text.getBytes(StandardCharsets.UTF_8), attributes -> List.of(), (attribute, cell) -> cell);
    }
}
