package com.jitrace.app.organisation.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.custody.VisibleItemService;
import com.jitrace.app.goods.fileimport.MovementImporter;
import com.jitrace.app.goods.lot.LotImporter;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportCorrections;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;

@Tag("mysql")
class FileImportServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final FileImportService fileImportService = APPLICATION.the(FileImportService.class);
    private final FileUploadService fileUploadService = APPLICATION.the(FileUploadService.class);
    private final TestChannel wine = TestChannel.of("Imported wine");

    private <T> T asBrand(ThrowingSupplier<T> step) {
        return wine.asBrand(() -> Assertions.assertDoesNotThrow(step));
    }

    private String sales(String rows) {
        return asBrand(() -> fileUploadService.upload(
                MovementImporter.KIND,
                ("code,region\n" + rows).getBytes(StandardCharsets.UTF_8),
                MovementImporter.options("sell", Optional.of(ZoneOffset.UTC))));
    }

    private StagedFile commitByJob(String id, boolean leaveOut) {
        return ((ImportResult.Receipt) asBrand(() ->
                        fileImportService.commit(id, ImportOptions.NONE.with(ImportOptions.LEAVE_OUT, leaveOut), 0)))
                .file();
    }

    private ImportResult look(String id) {
        return asBrand(() -> fileImportService.look(id, new ImportFileCheck.Window(1, 1)));
    }

    @Test
    void aCancelledJobRecordsNothingAndTwoUploadsShareTheNextOne() {
        String rows = wine.code(1) + ",DE-HH\nno code,DE-HH";
        String id = sales(rows);
        assertThat(asBrand(() -> fileImportService.commit(id, ImportOptions.NONE, 0)))
                .isEqualTo(new ImportResult.Refused(FieldFault.of("", "movements.faults")));
        String cancelled = commitByJob(id, true).job();
        asBrand(() -> APPLICATION.the(JobService.class).cancel(cancelled));
        APPLICATION.settle();
        assertThat(asBrand(fileImportService::unfinished)).map(StagedFile::id).contains(id);

        assertThat(commitByJob(id, true).job())
                .isEqualTo(commitByJob(sales(rows), true).job());
        APPLICATION.settle();
        assertThat(((ImportResult.Receipt) look(id)).leftOut()).containsExactly(3);
        assertThat(asBrand(() -> APPLICATION.the(VisibleItemService.class).find(new BatchRef(wine.ref()), 1))
                        .orElseThrow()
                        .state()
                        .status())
                .isEqualTo("sold");
        assertThat(asBrand(fileImportService::unfinished)).map(StagedFile::id).doesNotContain(id);
    }

    @Test
    void aJobWhoseGoodsHaveMovedLeavesItsFileOpen() {
        String id = sales(wine.code(1) + ",DE-HH\n" + wine.code(2) + ",DE-HH");
        String job = commitByJob(id, false).job();
        wine.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new SellGoodsCommand(wine.items(1, 1), TestChannel.HAMBURG)));
        APPLICATION.settle();

        assertThat(asBrand(() -> APPLICATION.the(JobService.class).find(job))
                        .orElseThrow()
                        .reason())
                .isEqualTo("movements.faults");
        assertThat(((ImportResult.Preview) look(id)).check().faultyRows()).containsExactly(1);
    }

    @Test
    void columnsAndCellsAreCorrectedByTheirOwnerAloneAndTheFileIsRecordedOnce() {
        byte[] file = "gtin,Partie,expires,Status\n%1$s,A,2038-01,held\n%1$s,B,soon,"
                .formatted(wine.product())
                .getBytes(StandardCharsets.UTF_8);
        String id = asBrand(() -> fileUploadService.upload(LotImporter.KIND, file, ImportOptions.NONE));
        assertThat(asBrand(
                        () -> fileImportService.commit(id, ImportOptions.NONE.with(ImportOptions.LEAVE_OUT, true), 9)))
                .isInstanceOf(ImportResult.Refused.class);
        assertThat(wine.asShop(() -> fileImportService.find(id))).isEmpty();
        assertThat(wine.brand().as(Role.BRAND_USER, () -> fileImportService.find(id)))
                .isEmpty();

        asBrand(() -> {
            fileImportService.correct(
                    id,
                    read -> new ImportCorrections(
                            new ColumnChoices(Map.of("lot", 1), Set.of(3)),
                            List.of(new ImportCorrections.Cell(3, 2, "2038-02"))));
            return id;
        });
        assertThat(((ImportResult.Preview) look(id)).check().shown())
                .containsExactly(new ImportFileCheck.ShownRow(
                        3,
                        RowEffect.ADD,
                        ImportRowChange.of("B · " + wine.product()).with("expires", "2038-02-28")));

        assertThat(Stream.generate(() -> (ImportResult.Receipt)
                                asBrand(() -> fileImportService.commit(id, ImportOptions.NONE, 9)))
                        .limit(2))
                .extracting(
                        ImportResult.Receipt::again, receipt -> receipt.file().recorded())
                .containsExactly(tuple(false, 2), tuple(true, 2));
    }
}
