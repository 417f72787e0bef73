package com.jitrace.app.goods.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.LocalisableMessage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogueFileTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND =
            TestChannel.of("Catalogued wine").brand();

    /** G1, G2 and G3 stand for new GTINs of the brand. */
    private static ImportFileCheck read(String text) {
        String own = Pattern.compile("G(\\d)")
                .matcher(text)
                .replaceAll(mark -> BRAND.gtin(4_100 + Integer.parseInt(mark.group(1))));
        return BRAND.as(
                Role.BRAND_USER,
                () -> APPLICATION
                        .the(DirectImportService.class)
                        .dryRun(
                                new DirectImportService.FileRequest(
                                        CatalogueImporter.KIND, ImportOptions.NONE, NamedColumnChoices.NONE),
                                own.getBytes(StandardCharsets.UTF_8),
                                new ImportFileCheck.Window(0, 10)));
    }

    private static List<String> products(ImportFileCheck check) {
        assertThat(check.faults()).isEmpty();
        return check.shown().stream()
                .map(row -> row.change().values().stream()
                        .map(value -> value.after().english())
                        .collect(Collectors.joining("|", row.line() + " ", "")))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\uFEFFGTIN,Name,Description",
                "商品条码,品名,描述",
                "EAN,Artikelname,Beschreibung",
                "Code-barres,Désignation,Descriptif",
                "Código de barras,Nombre,Descripción"
            })
    void aGoodFileGivesItsProducts(String header) {
        assertThat(products(read(header + "\r\nG1,\"Red, dry\",From the slope\r\n")))
                .containsExactly("2 Red, dry|From the slope");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gtin,name%9506000134353,Wine%|2|gtin|import.not-a-gtin",
                "gtin,name%G1,Wine%G1,Again%|3|gtin|import.gtin-twice",
                "gtin,name%G1,%|2|name|import.name-length",
                "gtin,name%9.506E+12,Wine%|2|gtin|import.gtin-shortened",
                "gtin,name,Nom%G1,Wine,Vin%|0|''|table.column-twice",
                "name%Wine%|0|gtin|import.column-missing",
                "gtin,name%G1,#N/A%|0|''|table.error-cell",
                "gtin,name,Status%G1,Wine,discontinued%|0|''|table.column-unclear",
                "gtin,name,vine.alcohol%G1,Wine,12%|2|vine|attribute.unknown",
                "gtin,name%G1,Wine,more%|2|''|list.cells"
            })
    void everyFaultIsNamedWithItsRowAndColumn(String file, int line, String field, String code) {
        assertThat(read(file.replace('%', '\n')).faults())
                .extracting(FieldFault::line, FieldFault::field, FieldFault::code)
                .containsExactly(tuple(line, field, code));
    }

    @Test
    void aFileWithTooManyRowsIsRefusedAsAWhole() {
        assertThat(read("gtin,name\n" + "1,Wine\n".repeat(CatalogueFile.ROWS_MAX + 1))
                        .faults())
                .extracting(FieldFault::code)
                .containsExactly("table.too-many-rows");
    }

    @Test
    void variantsOfShopifyGetTheirProductsWordsWithoutHtml() {
        ImportFileCheck check = read("""
                Handle,Title,Body (HTML),Option1 Name,Option1 Value,Variant Barcode,Image Src,Status
                red,Valley red,<p>Aged in <b>oak</b> &amp; steel</p><ul><li>dry</li></ul><script>x()</script>,Size,750 ml,'G1,a.jpg,active
                red,,,,1.5 l,'G2,,
                red,,,,,,b.jpg,
                white,Hill white,,Title,Default Title,G3,,draft
                """);
        assertThat(products(check))
                .containsExactly(
                        "2 Valley red, 750 ml|Aged in oak & steel\ndry",
                        "3 Valley red, 1.5 l|Aged in oak & steel\ndry",
                        "5 Hill white");
        assertThat(check.notes()).contains(LocalisableMessage.of("table.shop-left-out", 1));
    }

    @Test
    void aParentOfWooCommerceIsLeftOut() {
        assertThat(products(read("""
                ID,Type,"GTIN, UPC, EAN, or ISBN",Name,Description
                10,variable,,Valley red,All sizes
                11,variation,G1,Valley red - 750 ml,Dry\\nAged
                """))).containsExactly("3 Valley red - 750 ml|Dry\nAged");
    }

    @Test
    void inAnotherCatalogueTagsStayWithANote() {
        ImportFileCheck check = read("gtin,name,title,description\nG1,Red,Other,<p>Dry</p>\n");
        assertThat(products(check)).containsExactly("2 Red|<p>Dry</p>");
        assertThat(check.notes()).contains(LocalisableMessage.of("table.tags", 2));
    }
}
