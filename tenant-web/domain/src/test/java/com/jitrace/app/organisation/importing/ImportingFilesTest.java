package com.jitrace.app.organisation.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.custody.KnownItems;
import com.jitrace.app.goods.fileimport.MovementImporter;
import com.jitrace.app.goods.lot.LotImporter;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.RowChange.RowEffect;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.Corrections;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;

@Tag("mysql")
class ImportingFilesTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final ImportingFiles importing = APPLICATION.the(ImportingFiles.class);
    private final TestChannel wine = TestChannel.of("Imported wine");

    private <T> T asBrand(ThrowingSupplier<T> step) {
        return wine.asBrand(() -> Assertions.assertDoesNotThrow(step));
    }

    private String sales(String rows) {
        return asBrand(() -> importing.upload(
                MovementImporter.KIND,
                ("code,region\n" + rows).getBytes(StandardCharsets.UTF_8),
                MovementImporter.options("sell", ZoneOffset.UTC)));
    }

    private StagedFile commitByJob(String id, boolean leaveOut) {
        return ((ImportOutcome.Receipt) asBrand(
                        () -> importing.commit(id, ImportOptions.NONE.with(ImportOptions.LEAVE_OUT, leaveOut), 0)))
                .file();
    }

    private ImportOutcome look(String id) {
        return asBrand(() -> importing.look(id, new FileCheck.Window(1, 1)));
    }

    @Test
    void aCancelledJobRecordsNothingAndTwoUploadsShareTheNextOne() {
        String rows = wine.code(1) + ",DE-HH\nno code,DE-HH";
        String id = sales(rows);
        assertThat(asBrand(() -> importing.commit(id, ImportOptions.NONE, 0)))
                .isEqualTo(new ImportOutcome.Refused(FieldFault.of("", "movements.faults")));
        String cancelled = commitByJob(id, true).job();
        asBrand(() -> APPLICATION.the(Jobs.class).cancel(cancelled));
        APPLICATION.settle();
        assertThat(asBrand(importing::unfinished)).map(StagedFile::id).contains(id);

        assertThat(commitByJob(id, true).job())
                .isEqualTo(commitByJob(sales(rows), true).job());
        APPLICATION.settle();
        assertThat(((ImportOutcome.Receipt) look(id)).leftOut()).containsExactly(3);
        assertThat(asBrand(() -> APPLICATION.the(KnownItems.class).find(wine.ref(), 1))
                        .orElseThrow()
                        .state()
                        .status())
                .isEqualTo("sold");
        assertThat(asBrand(importing::unfinished)).map(StagedFile::id).doesNotContain(id);
    }

    @Test
    void aJobWhoseGoodsHaveMovedLeavesItsFileOpen() {
        String id = sales(wine.code(1) + ",DE-HH\n" + wine.code(2) + ",DE-HH");
        String job = commitByJob(id, false).job();
        wine.asBrand(() ->
                APPLICATION.the(RecordingMovements.class).record(new SellGoods(wine.items(1, 1), TestChannel.HAMBURG)));
        APPLICATION.settle();

        assertThat(asBrand(() -> APPLICATION.the(Jobs.class).find(job))
                        .orElseThrow()
                        .reason())
                .isEqualTo("movements.faults");
        assertThat(((ImportOutcome.Preview) look(id)).check().faultyRows()).containsExactly(1);
    }

    @Test
    void columnsAndCellsAreCorrectedByTheirOwnerAloneAndTheFileIsRecordedOnce() {
        byte[] file = "gtin,Partie,expires,Status\n%1$s,A,2038-01,held\n%1$s,B,soon,"
                .formatted(wine.product())
                .getBytes(StandardCharsets.UTF_8);
        String id = asBrand(() -> importing.upload(LotImporter.KIND, file, ImportOptions.NONE));
        assertThat(asBrand(() -> importing.commit(id, ImportOptions.NONE.with(ImportOptions.LEAVE_OUT, true), 9)))
                .isInstanceOf(ImportOutcome.Refused.class);
        assertThat(wine.asShop(() -> importing.find(id))).isEmpty();
        assertThat(wine.brand().as(Role.BRAND_USER, () -> importing.find(id))).isEmpty();

        asBrand(() -> {
            importing.correct(
                    id,
                    read -> new Corrections(
                            new ColumnChoices(Map.of("lot", 1), Set.of(3)),
                            List.of(new Corrections.Cell(3, 2, "2038-02"))));
            return id;
        });
        assertThat(((ImportOutcome.Preview) look(id)).check().shown())
                .containsExactly(new FileCheck.ShownRow(
                        3, RowEffect.ADD, RowChange.of("B · " + wine.product()).with("expires", "2038-02-28")));

        assertThat(Stream.generate(() ->
                                (ImportOutcome.Receipt) asBrand(() -> importing.commit(id, ImportOptions.NONE, 9)))
                        .limit(2))
                .extracting(
                        ImportOutcome.Receipt::again, receipt -> receipt.file().recorded())
                .containsExactly(tuple(false, 2), tuple(true, 2));
    }
}
