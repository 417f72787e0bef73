package com.jitrace.app.goods.fileimport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReturnGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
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

    private final ImportingMovements importing = APPLICATION.the(ImportingMovements.class);
    private final RecordingMovements movements = APPLICATION.the(RecordingMovements.class);
    private final TestChannel wine = TestChannel.of("Wine at the till");

    @Test
    void refundsAreNoSalesAndSalesNoReturns() {
        String file =
                "Type,code,Qty,Amount,Region\nSale,%s,1,24.90,DE-HH\n,%s,-1,,DE-HH\nRefund,%s,1,,DE-HH\n,%s,1,(24.90),DE-HH\n,%s,0,0,DE-HH"
                        .formatted(IntStream.range(0, 5).mapToObj(wine::code).toArray());

        ImportingMovements.DryRun sales = read("sell", file);
        assertThat(sales.faults())
                .extracting(RowFault::row, RowFault::column, RowFault::code)
                .containsExactly(
                        tuple(2, "Qty", "NO_SALE"),
                        tuple(3, "Type", "NO_SALE"),
                        tuple(4, "Amount", "NO_SALE"),
                        tuple(5, "Qty", "NO_SALE"));
        commit(sales);

        assertThat(read("return", file).faults())
                .extracting(RowFault::row, RowFault::code)
                .contains(tuple(1, "NO_RETURN"), tuple(2, "NOT_SOLD"));
    }

    @Test
    void aReturnedItemIsNotSoldAgainByItsOldSale() {
        long sold = APPLICATION.clock().millis() - Duration.ofHours(2).toMillis();
        String first = "code,region,time\n" + wine.code(0) + ",DE-HH," + Instant.ofEpochMilli(sold) + "\n";
        commit(read("sell", first));
        TestChannel.certified(wine.asBrand(
                () -> movements.record(new ReturnGoods(wine.items(0, 0), Optional.of(TestChannel.HAMBURG)))));

        ImportingMovements.DryRun cumulative =
                read("sell", first + wine.code(1) + ",DE-HH," + Instant.ofEpochMilli(sold));
        assertThat(cumulative.faults())
                .extracting(RowFault::row, RowFault::code)
                .containsExactly(tuple(1, "RETURNED_LATER"));
        assertThat(wine.asBrand(() -> movements.record(
                                new SellGoods(wine.items(0, 1), TestChannel.HAMBURG, Optional.of(sold))))
                        .toString())
                .contains("capture.returned-later", wine.ref() + "/0,");
        assertThat(read("sell", "code,region\n" + wine.code(0) + ",DE-HH").faults())
                .isEmpty();
    }

    @Test
    void aFileThatWasRecordedSaysSoWhenItsGoodsHaveComeBack() {
        String file = "code,region\n" + wine.code(0) + ",DE-HH\n";
        ImportingMovements.Receipt first = commit(read("sell", file));
        TestChannel.certified(wine.asBrand(
                () -> movements.record(new ReturnGoods(wine.items(0, 0), Optional.of(TestChannel.HAMBURG)))));

        ImportingMovements.DryRun again = read("sell", file);

        assertThat(again.good()).isZero();
        assertThat(again.faults()).extracting(RowFault::code).containsExactly("SENT_BEFORE");
        assertThat(commit(again).submissions())
                .as("a program that repeats itself")
                .isEqualTo(first.submissions());
    }

    @Test
    void anSsccThatASpreadsheetHasCutIsNamed() {
        assertThat(read("receive", "sscc,region\n395060006124076000,DE-HH\n3.95060E+17,DE-HH")
                        .faults())
                .extracting(RowFault::textKey)
                .containsExactly("movements.sscc-cut", "movements.sscc-cut");
    }

    private ImportingMovements.DryRun read(String act, String text) {
        return (ImportingMovements.DryRun)
                wine.asBrand(() -> importing.read(act, text.getBytes(StandardCharsets.UTF_8), ZoneOffset.UTC));
    }

    private ImportingMovements.Receipt commit(ImportingMovements.DryRun run) {
        ImportingMovements.Receipt receipt =
                (ImportingMovements.Receipt) wine.asBrand(() -> importing.commit(run.id(), true));
        APPLICATION.settle();
        return receipt;
    }
}
