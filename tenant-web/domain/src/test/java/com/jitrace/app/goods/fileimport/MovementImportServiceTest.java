package com.jitrace.app.goods.fileimport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.custody.VisibleItemService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.AuthorisableAct;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MovementImportServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final MovementImportService movementImportService = APPLICATION.the(MovementImportService.class);
    private final MovementService movementService = APPLICATION.the(MovementService.class);

    private ImportResult.Preview read(String act, String text) {
        return (ImportResult.Preview)
                movementImportService.read(act, text.getBytes(StandardCharsets.UTF_8), ZoneOffset.UTC);
    }

    private int recorded(String act, String text) {
        ImportResult.Preview run = read(act, text);
        assertThat(run.check().faults()).isEmpty();
        return ((ImportResult.Receipt) movementImportService.commit(run.file().id(), false))
                .file()
                .recorded();
    }

    private static String status(TestChannel wine, String ref, int index) {
        return wine.asBrand(() -> APPLICATION.the(VisibleItemService.class).find(new BatchRef(ref), index))
                .orElseThrow()
                .state()
                .status();
    }

    private static RecordingResult pack(TestChannel wine, int first, String sscc) {
        return wine.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new PackGoodsCommand(
                        wine.items(first, first + 5), Optional.empty(), Optional.of(sscc), Optional.empty())));
    }

    @Test
    void casesAreShippedToAPartnerByNameAndReceivedAndSoldByTheirLabels() {
        TestChannel wine = TestChannel.of("Wine in cases");
        String one = Sscc.withCheck("39506000000002501").value();
        String other = Sscc.withCheck("39506000000002502").value();
        pack(wine, 0, one);
        assertThat(pack(wine, 6, one).toString()).contains("capture.sscc-in-use");
        pack(wine, 6, other);
        APPLICATION.settle();
        String name = APPLICATION.the(PartnerLookup.class).all(wine.brand().id()).stream()
                .filter(partner -> partner.party().equals(wine.shop().party(wine.brand())))
                .findFirst()
                .orElseThrow()
                .name();
        String file = "SSCC;Partner;Region\n]C100%s;%3$s;Hessen\n%s;%3$s;Hessen"
                .formatted(one, other, name.toUpperCase(Locale.ROOT));
        assertThat(wine.asBrand(() -> recorded("ship", file))).isEqualTo(12);
        APPLICATION.settle();
        assertThat(wine.asShop(() -> recorded("receive", file))).isEqualTo(12);
        APPLICATION.settle();
        String sale = "code,region\n" + one + ",DE-HH\n";
        assertThat(wine.asShop(() -> read("sell", sale + wine.code(1) + ",DE-HH"))
                        .check()
                        .faults())
                .extracting(FieldFault::code)
                .containsExactly("UNIT_TWICE");
        assertThat(wine.asShop(() -> read("sell", "code,region\n" + wine.code(1) + ",DE-HH"))
                        .check()
                        .notes())
                .contains(LocalisableMessage.of("table.opened", one));
        assertThat(wine.asShop(() -> recorded("sell", sale))).isEqualTo(6);
        wine.sell(new GoodsSelection.Codes(List.of(other, wine.code(7))));
        assertThat(List.of(0, 5, 6, 11, 12))
                .map(index -> status(wine, wine.ref(), index))
                .containsExactly("sold", "sold", "sold", "sold", "released");
    }

    @Test
    void aSupplierReceivesByFileButSellsNothing() {
        TestChannel wine = TestChannel.of("Wine for a supplier");
        wine.ship(wine.items(0, 0));
        String file = "code,region\n" + wine.code(0) + ",DE-HH";

        assertThat(wine.shop().as(Role.SUPPLIER, () -> recorded("receive", file)))
                .isEqualTo(1);
        APPLICATION.settle();
        assertThat(wine.shop()
                        .as(
                                Role.SUPPLIER,
                                () -> movementImportService.read(
                                        "sell", file.getBytes(StandardCharsets.UTF_8), ZoneOffset.UTC)))
                .isEqualTo(new ImportResult.Refused(FieldFault.of("", "movements.no-act")));
        String sales = wine.asShop(() -> read("sell", file)).file().id();
        assertThat(wine.shop().as(Role.SUPPLIER, () -> movementImportService.commit(sales, false)))
                .isInstanceOf(ImportResult.Unknown.class);
    }

    @Test
    void aSaleKeepsItsDayWithoutACityAndACityIsOneLine() {
        TestChannel wine = TestChannel.of("Wine of an earlier day");
        String day = LocalDate.ofInstant(APPLICATION.clock().instant(), ZoneOffset.UTC)
                .minusDays(2)
                .toString();
        String file = "code,region,city,date\n%s,DE-HE,,%3$s\n%s,DE-HE,\"Bad\r\nVilbel\",%3$s"
                .formatted(wine.code(0), wine.code(1), day);
        assertThat(wine.asBrand(() -> recorded("sell", file))).isEqualTo(2);
        APPLICATION.settle();
        assertThat(List.of(0, 1))
                .map(index -> APPLICATION
                        .the(VerdictService.class)
                        .verify(wine.code(index))
                        .sale()
                        .orElseThrow())
                .containsExactly(new Verdict.Sale(day, "", "DE-HE"), new Verdict.Sale(day, "Bad Vilbel", "DE-HE"));
    }

    @Test
    void scatteredCodesAreDividedIntoEntriesAndAnotherKeyboardIsNamed() {
        TestChannel wine = TestChannel.of("Scattered wine");
        OrganisationId brand = wine.brand().id();
        String ref = wine.brand().codes(wine.product(), 8_400);
        List<Code> codes = TestCodes.first(ref, 8_400);
        ResolvedSelection some = APPLICATION
                .the(SelectionResolver.class)
                .asItems(
                        brand,
                        new GoodsSelection.Codes(IntStream.range(0, 4_200)
                                .mapToObj(i -> codes.get(2 * i).value())
                                .toList()));
        assertThat(some.refusals()).isEmpty();
        assertThat(some.shares()).extracting(SelectionBrandShare::count).containsExactly(1_500, 1_500, 1_200);
        String swapped = codes.stream()
                .map(Code::value)
                .filter(code ->
                        !code.equals(swapped(code)) && Code.read(swapped(code)).isEmpty())
                .map(MovementImportServiceTest::swapped)
                .findFirst()
                .orElseThrow();
        assertThat(wine.asBrand(() -> movementService.record(
                                new SellGoodsCommand(new GoodsSelection.Codes(List.of(swapped)), TestChannel.LYON)))
                        .toString())
                .contains("capture.keyboard");
        assertThat(wine.asBrand(() -> read("release", "code\n" + swapped))
                        .check()
                        .faults())
                .extracting(fault -> fault.why().key())
                .containsExactly("capture.keyboard");
    }

    @Test
    void aPlaceOutsideTheAuthorisationIsAFaultOfItsCellThatNamesWhatIsAllowed() {
        TestChannel wine = TestChannel.of("Wine for the north");
        TestOrganisation north = TestOrganisation.partner(APPLICATION, "North", wine.brand());
        long now = APPLICATION.clock().millis();
        for (String country : List.of("DK", "DE")) {
            wine.asBrand(() -> APPLICATION
                    .the(AuthorisationService.class)
                    .authorise(
                            north.party(wine.brand()),
                            new AuthorisationService.Scope(
                                    Set.of(AuthorisableAct.RECEIVE),
                                    Set.of("*"),
                                    Set.of(country),
                                    now,
                                    now + Duration.ofDays(1).toMillis())));
        }
        APPLICATION.settle();
        TestChannel.certified(wine.asBrand(() -> movementService.record(
                new ShipGoodsCommand(wine.items(0, 1), north.party(wine.brand()), Optional.empty()))));

        ImportResult.Preview run = north.as(
                Role.DISTRIBUTOR,
                () -> read("receive", "code,region\n" + wine.code(0) + ",US-NY\n" + wine.code(1) + ","));

        assertThat(run.check().faults())
                .extracting(FieldFault::field, FieldFault::value, FieldFault::code)
                .containsExactly(tuple("region", "US-NY", "AUTH_REGION"), tuple("region", "", "AUTH_REGION"));
        assertThat(sentence(run.check().faults().getFirst()))
                .contains("does not cover this region", "Germany; Denmark");
        assertThat(sentence(run.check().faults().getLast())).contains("A region is needed", "Germany; Denmark");
        ImportResult mended = north.as(
                Role.DISTRIBUTOR, () -> movementImportService.mend(run.file().id(), 1, "region", "DE-HH"));
        assertThat(((ImportResult.Preview) mended).check().rowsToRecord()).isEqualTo(1);
    }

    @Test
    void theRowsThatWereLeftOutAreNamedAndDownloadedAfterTheCommit() {
        TestChannel wine = TestChannel.of("Wine with faults");
        String file = "code,region,time\n%1$s,DE-HH,\n%1$s,DE-HH,\n%2$s,DE-HH,\n%3$s,DE-HH,yesterday"
                .formatted(wine.code(0), wine.code(1).substring(0, 15), wine.code(2));
        String id = wine.asBrand(() -> read("sell", file)).file().id();

        wine.asBrand(() -> movementImportService.commit(id, true));
        APPLICATION.settle();

        assertThat(((ImportResult.Receipt) wine.asBrand(() -> movementImportService.look(id))).leftOut())
                .containsExactly(3, 4, 5);
        assertThat(badRows(wine, id).lines().skip(1))
                .satisfiesExactly(
                        row -> assertThat(row).contains("is in row 2 already"),
                        row -> assertThat(row).contains("has 15 characters, but a code has 20"),
                        row -> assertThat(row).contains("YYYY-MM-DD hh:mm"));
    }

    private static String sentence(FieldFault fault) {
        return fault.why().in(Texts.in(Language.ENGLISH));
    }

    private static String swapped(String code) {
        return code.replace('Y', '_').replace('Z', 'Y').replace('_', 'Z');
    }

    private String badRows(TestChannel wine, String id) {
        try (InputStream rows =
                wine.asBrand(() -> movementImportService.badRows(id)).orElseThrow()) {
            return new String(rows.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
