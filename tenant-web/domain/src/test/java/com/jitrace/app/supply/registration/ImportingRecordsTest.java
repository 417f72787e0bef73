package com.jitrace.app.supply.registration;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.recording.ImportPlaceOption;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.FileUploadService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.TableMemorySlots;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestWorks;
import com.jitrace.app.text.LocalisableMessage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class ImportingRecordsTest {

    @Test
    void everyStepThatHasTheTableInMemoryWaitsForASlot() throws Exception {
        TestWorks works = new TestWorks(1, "DE");
        byte[] file = ("code\n" + works.code(0)).getBytes(StandardCharsets.UTF_8);

        String id = FullSlots.holdUp(TableMemorySlots.SMALL_SLOTS, () -> upload(works, file));
        assertThat(FullSlots.holdUp(TableMemorySlots.SMALL_SLOTS, () -> look(works, id))
                        .rowCount())
                .isOne();
        assertThat(FullSlots.holdUp(TableMemorySlots.SMALL_SLOTS, () -> commit(works, id, TestWorks.PLACE)))
                .isEqualTo(new ImportResult.Refused(FieldFault.of("", "movements.faults")));
    }

    @Test
    void recordsWithoutAnAuthorisedRegionAreRefusedBeforeTheChainWould() {
        TestWorks works = new TestWorks(2, "DE");
        PartRegistrationService.Made made =
                new PartRegistrationService.Made(works.code(0), 1, "", "L1", "", TestWorks.thickness(TestWorks.GOOD));
        assertThat(works.<PartRegistrationService, PartRegistrationService.Outcome>supplier(
                        PartRegistrationService.class,
                        partRegistrationService ->
                                partRegistrationService.register(made, PlaceInput.read("FR-IDF", ""), false)))
                .isEqualTo(new PartRegistrationService.NotRegistered(
                        List.of(PartRecordFaultCode.REGION.fault(0, "", "FR-IDF", "DE"))));

        byte[] file = ("code,thickness [mm]\n" + works.code(0) + ",2.50\n").getBytes(StandardCharsets.UTF_8);
        String id = upload(works, file);
        assertThat(commit(works, id, Optional.empty()))
                .isEqualTo(new ImportResult.Refused(FieldFault.of("", "part.region", "DE")));
        assertThat(commit(works, id, TestWorks.PLACE)).isInstanceOf(ImportResult.Receipt.class);
    }

    @Test
    void aSerialNumberOfAnotherRowOrOfARegisteredPartIsNoted() {
        TestWorks works = new TestWorks(4, "DE");
        PartRegistrationService.Made made =
                new PartRegistrationService.Made(works.code(0), 1, "SN-1", "", "", TestWorks.thickness(TestWorks.GOOD));
        works.supplier(
                PartRegistrationService.class,
                partRegistrationService -> partRegistrationService.register(made, TestWorks.PLACE, false));
        byte[] file = "code,S/N,thickness [mm]\n%s,SN-1,2.5\n%s,SN-2,2.5\n%s,SN-2,2.5"
                .formatted(works.code(1), works.code(2), works.code(3))
                .getBytes(StandardCharsets.UTF_8);

        ImportFileCheck run = look(works, upload(works, file));

        assertThat(run.rowsToRecord()).isEqualTo(3);
        assertThat(run.notes())
                .contains(
                        LocalisableMessage.of("table.serial-used", 2, "SN-1"),
                        LocalisableMessage.of("table.serial-twice", 4, "SN-2", 3));
    }

    @Test
    void aColumnOfRemarksIsSkippedButOneThatMayMatterIsAskedAbout() {
        TestWorks works = new TestWorks(1, "DE");
        Function<String, ImportFileCheck> withColumns = columns -> look(
                works,
                upload(works, ("code," + columns + "\n" + works.code(0) + ",2.5,3").getBytes(StandardCharsets.UTF_8)));

        ImportFileCheck remarks = withColumns.apply("thickness [mm],Remarks");
        assertThat(remarks.faults()).isEmpty();
        assertThat(remarks.notes()).contains(LocalisableMessage.of("table.unused", "Remarks"));
        assertThat(List.of("thickness [mm],Status", "thickness [mm],width [mm]", "Remarks,thicknes"))
                .allMatch(columns -> withColumns.apply(columns).isUnclear(2));
    }

    private static String upload(TestWorks works, byte[] file) {
        return works.supplier(
                FileUploadService.class,
                fileUploadService -> Assertions.assertDoesNotThrow(
                        () -> fileUploadService.upload(PartRecordImporter.KIND, file, ImportOptions.NONE)));
    }

    private static ImportFileCheck look(TestWorks works, String id) {
        return works.supplier(
                FileImportService.class,
                fileImportService ->
                        ((ImportResult.Preview) fileImportService.look(id, ImportFileCheck.Window.NONE)).check());
    }

    private static ImportResult commit(TestWorks works, String id, Optional<PlaceInput> where) {
        return works.supplier(
                FileImportService.class,
                fileImportService -> fileImportService.commit(id, ImportPlaceOption.of(where), 0));
    }
}
