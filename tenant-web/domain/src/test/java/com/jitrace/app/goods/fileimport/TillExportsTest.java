package com.jitrace.app.goods.fileimport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A till exports sales and refunds together, and earlier days again. */
class TillExportsTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final MovementImportService movementImportService = APPLICATION.the(MovementImportService.class);
    private final MovementService movementService = APPLICATION.the(MovementService.class);
    private final TestChannel wine = TestChannel.of("Wine at the till");

    @Test
    void refundsAreNoSalesAndSalesNoReturns() {
        String file =
                "Type,code,Qty,Amount,Region\nSale,%s,1,24.90,DE-HH\n,%s,-1,,DE-HH\nRefund,%s,1,,DE-HH\n,%s,1,(24.90),DE-HH\n,%s,0,0,DE-HH"
                        .formatted(IntStream.range(0, 5).mapToObj(wine::code).toArray());

        ImportResult.Preview sales = read("sell", file);
        assertThat(sales.check().faults())
                .extracting(fault -> fault.line() - 1, FieldFault::field, FieldFault::code)
                .containsExactly(
                        tuple(2, "quantity", "NO_SALE"),
                        tuple(3, "type", "NO_SALE"),
                        tuple(4, "amount", "NO_SALE"),
                        tuple(5, "quantity", "NO_SALE"));
        commit(sales);

        assertThat(read("return", file).check().faults())
                .extracting(fault -> fault.line() - 1, FieldFault::code)
                .contains(tuple(1, "NO_RETURN"), tuple(2, "NOT_SOLD"));
    }

    @Test
    void aReturnedItemIsNotSoldAgainByItsOldSale() {
        long sold = APPLICATION.clock().millis() - Duration.ofHours(2).toMillis();
        String first = "code,region,time\n" + wine.code(0) + ",DE-HH," + Instant.ofEpochMilli(sold) + "\n";
        commit(read("sell", first));
        TestChannel.certified(wine.asBrand(() ->
                movementService.record(new ReturnGoodsCommand(wine.items(0, 0), Optional.of(TestChannel.HAMBURG)))));

        ImportResult.Preview cumulative = read("sell", first + wine.code(1) + ",DE-HH," + Instant.ofEpochMilli(sold));
        assertThat(cumulative.check().faults())
                .extracting(fault -> fault.line() - 1, FieldFault::code)
                .containsExactly(tuple(1, "RETURNED_LATER"));
        assertThat(wine.asBrand(() -> movementService.record(
                                new SellGoodsCommand(wine.items(0, 1), TestChannel.HAMBURG, Optional.of(sold))))
                        .toString())
                .contains("capture.returned-later", wine.ref() + "/0,");
        assertThat(read("sell", "code,region\n" + wine.code(0) + ",DE-HH")
                        .check()
                        .faults())
                .isEmpty();
    }

    @Test
    void aFileThatWasRecordedSaysSoWhenItsGoodsHaveComeBack() {
        String file = "code,region\n" + wine.code(0) + ",DE-HH\n";
        ImportResult.Receipt first = commit(read("sell", file));
        TestChannel.certified(wine.asBrand(() ->
                movementService.record(new ReturnGoodsCommand(wine.items(0, 0), Optional.of(TestChannel.HAMBURG)))));

        ImportResult.Preview again = read("sell", file);

        assertThat(again.check().rowsToRecord()).isZero();
        assertThat(again.check().faults()).extracting(FieldFault::code).containsExactly("SENT_BEFORE");
        assertThat(commit(again).file().submissions())
                .as("a program that repeats itself")
                .isEqualTo(first.file().submissions());
    }

    @Test
    void aCancelledRowIsFoundByItsStatusOrByAFlagBesideIt() {
        String file =
                "Code;Région;Statut de la commande;Annulée\n%s;FR-ARA;Payée;non\n%s;FR-ARA;Annulée;\n%s;FR-ARA;Payée;oui"
                        .formatted(wine.code(0), wine.code(1), wine.code(2));

        assertThat(read("sell", file).check().faults())
                .extracting(FieldFault::line, FieldFault::code)
                .containsExactly(tuple(3, "STATUS"), tuple(4, "STATUS"));
    }

    @Test
    void anSsccThatASpreadsheetHasCutIsNamed() {
        assertThat(read("receive", "sscc,region\n395060006124076000,DE-HH\n3.95060E+17,DE-HH")
                        .check()
                        .faults())
                .extracting(fault -> fault.why().key())
                .containsExactly("movements.sscc-cut", "movements.sscc-cut");
    }

    @Test
    void anSsccThatWasFormattedAsANumberIsTheSameUnit() {
        String file =
                "sscc;region\n395060000000000016;DE-HH\n395,060,000,000,000,016;DE-HH\n395060000000000015.0;DE-HH";

        assertThat(read("receive", file).check().faults())
                .extracting(FieldFault::line, fault -> fault.why().key())
                .contains(tuple(3, "movements.fault.CODE_TWICE"), tuple(4, "movements.sscc-cut"));
    }

    private ImportResult.Preview read(String act, String text) {
        return (ImportResult.Preview) wine.asBrand(
                () -> movementImportService.read(act, text.getBytes(StandardCharsets.UTF_8), ZoneOffset.UTC));
    }

    private ImportResult.Receipt commit(ImportResult.Preview run) {
        ImportResult.Receipt receipt = (ImportResult.Receipt)
                wine.asBrand(() -> movementImportService.commit(run.file().id(), true));
        APPLICATION.settle();
        return receipt;
    }
}
