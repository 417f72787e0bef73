package com.jitrace.app.goods.fileimport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.UnreadableTableException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MovementImportCheckTest {
    private static final long NOW = 1_790_000_000_000L;
    private static final OrganisationId BRAND = new OrganisationId("00000000000000000000000000000001");
    private static final List<Code> ISSUED = issued();

    @Test
    void aGoodFileHasNoFault() {
        Checked result = check("sell", "Code,Region,City\n" + code(0) + ",de-hh,Hamburg\n");
        assertThat(result.faults()).isEmpty();
        assertThat(result.good()).singleElement().satisfies(row -> {
            assertThat(((GoodsSelection.Found) row.goods()).items().getFirst().index())
                    .isZero();
            assertThat(row.at()).isEmpty();
        });
    }

    @Test
    void everyKindOfFaultIsFoundInItsCell() {
        String mistyped = code(1).substring(0, 7) + (code(1).charAt(7) == '3' ? '4' : '3') + code(1).substring(8);
        List<String> faults = faults(
                "sell",
                "code,region,city,time",
                code(0) + ",DE-HH,Hamburg,",
                mistyped + ",DE-HH,,",
                Code.withCheck("ZZZZZ00000000000000").value() + ",DE-HH,,",
                code(0) + ",DE-HH,,",
                code(2) + ",Hambvrg,,",
                code(3) + ",DE-HH," + "x".repeat(81) + ",",
                code(4) + ",DE-HH,,31.11.2026",
                code(5) + ",DE-HH,,2020-01-01 10:00",
                code(6) + ",DE-HH",
                ",DE-HH,,",
                code(7) + ",,,");
        assertThat(faults)
                .containsExactly(
                        "2 code CODE_MISTYPED " + code(1),
                        "3 code CODE_UNKNOWN ",
                        "4 code CODE_TWICE 1",
                        "5 region REGION_UNKNOWN DE-HH",
                        "6 city CITY_TOO_LONG " + "x".repeat(80),
                        "7 at TIME_FORM ",
                        "8 at TIME_WINDOW ",
                        "9  list.cells code,region,city,time",
                        "10 code CODE_MISSING ",
                        "11 region REGION_MISSING ");
    }

    @Test
    void aShipmentNeedsItsAddressee() {
        assertThat(faults("ship", "code,to", code(0) + ",somebody", code(1) + "," + BRAND.value()))
                .containsExactly("1 to ADDRESSEE ");
    }

    @Test
    void aCaseIsNamedByItsNumberWhereAnActMovesOne() {
        String sscc = "(00)395060000000000016";
        assertThat(check("ship", "code,to\n" + sscc + "," + BRAND.value()).good())
                .extracting(row -> row.goods().units().getFirst())
                .containsExactly("395060000000000016");
        assertThat(faults("return", "code,region", sscc + ",DE-HH")).containsExactly("1 code CODE_MISTYPED ");
        assertThat(faults("pack", "code,into", code(0) + "," + sscc, code(1) + ",", sscc + "," + sscc, sscc + ",7"))
                .containsExactly("2 into INTO ", "4 code CODE_TWICE 3", "4 into INTO ");
    }

    @Test
    void whatIsNoTableIsNotReadAndTheCauseIsNamed() {
        Map.of(
                        "",
                        "table.empty",
                        "code,region\n\"open",
                        "table.quote [2]",
                        code(0) + "\n" + code(1),
                        "table.no-header [1]",
                        "code\n" + "x\n".repeat(MovementColumns.ROWS_MAX + 1),
                        "table.too-many-rows [100000]")
                .forEach((text, cause) -> assertThatThrownBy(() -> file(text)).hasMessageContaining(cause));
        assertThat(file("code\n" + "x\n".repeat(MovementColumns.ROWS_MAX)).rows())
                .hasSize(MovementColumns.ROWS_MAX);
    }

    @Test
    void placesAndTimesAreReadAsPeopleWriteThemAndOwnListsComeBack() {
        for (String text : List.of(
                "Code;Bundesland;Ort;Datum;Uhrzeit\n%s;Hessen;Kassel;20.09.2026;18:00",
                "编码,地区,城市,时间\n%s,黑森,Kassel,2026年9月20日 下午6:00",
                "防伪码,省份,城市,销售时间\n%s,黑森,Kassel,2026-09-20 18:00",
                "item,gtin,serial,digital_link,city,Date sold\n0,1,%s,x,Kassel,9/20/26 6:00 PM",
                "code,state,city,country,time\n%s,HE,Kassel,Germany,2026-09-20 18:00",
                "code,city,time\n%s,Kassel,46285.75")) {
            assertThat(check("sell", text.formatted(code(0))).good())
                    .as(text)
                    .singleElement()
                    .satisfies(row -> {
                        assertThat(row.where()).contains(new PlaceInput("DE-HE", "Kassel"));
                        assertThat(Instant.ofEpochMilli(row.at().orElseThrow())).isEqualTo("2026-09-20T16:00:00Z");
                    });
        }
    }

    private static ImportTable file(String text) {
        try {
            return MovementColumns.KIND.read(text.getBytes(StandardCharsets.UTF_8), "");
        } catch (UnreadableTableException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Test
    void noDownloadedCellIsAFormula() {
        assertThat(CsvLineWriter.of(List.of("=1+1", "+a", "-b", "@c", "d,\"e\"")))
                .isEqualTo("'=1+1,'+a,'-b,'@c,\"d,\"\"e\"\"\"\r\n");
    }

    private static List<String> faults(String act, String... lines) {
        return check(act, String.join("\n", lines)).faults().stream()
                .map(f -> (f.line() - 1) + " " + f.field() + " " + f.code() + " " + f.suggestion())
                .toList();
    }

    private record Checked(List<MovementStep> good, List<FieldFault> faults) {}

    private static Checked check(String act, String text) {
        ImportOptions options = MovementImporter.options(act, Optional.of(ZoneId.of("Europe/Berlin")));
        ImportTable table = file(text);
        ImportFileCheck check = ImportFileCheck.of(
                new MappedTable(table, MovementColumns.of(MovementImporter.act(options), table), ColumnChoices.NONE),
                options);
        return new Checked(
                new MovementImportCheck(check, NOW, new Issued(), (goods, name) -> Optional.empty()).steps(),
                check.faults());
    }

    private static String code(int index) {
        return ISSUED.get(index).value();
    }

    private static List<Code> issued() {
        List<Code> codes = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            codes.add(Code.withCheck("7F3KQ0000000000000" + i));
        }
        return codes;
    }

    private static final class Issued implements MovementImportCheck.CodeTable {
        @Override
        public Set<String> ambiguous(List<String> texts) {
            return Set.of();
        }

        @Override
        public Map<String, String> translate(List<String> texts) {
            return Map.of();
        }

        @Override
        public Map<Code, IssuedItem> locate(List<Code> codes) {
            Map<Code, IssuedItem> found = new HashMap<>();
            for (Code code : codes) {
                int index = ISSUED.indexOf(code);
                if (index >= 0) {
                    found.put(
                            code,
                            new IssuedItem(code, BRAND, new ProductId("p"), new Gtin("09506000149271"), index, 10));
                }
            }
            return found;
        }

        @Override
        public List<Code> nearest(String mistyped) {
            return ISSUED.stream()
                    .filter(code -> differences(code.value(), mistyped) == 1)
                    .toList();
        }

        @Override
        public boolean hasBatch(String text) {
            return text.startsWith(ISSUED.getFirst().ref().value());
        }

        private static int differences(String a, String b) {
            int n = 0;
            for (int i = 0; i < a.length(); i++) {
                n += a.charAt(i) == b.charAt(i) ? 0 : 1;
            }
            return n;
        }
    }
}
