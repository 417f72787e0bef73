package com.jitrace.app.supply.registration;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.TableSlots;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestWorks;
import com.jitrace.app.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ImportingRecordsTest {
    private final TestApplication application = TestApplication.running();

    @Test
    void everyStepThatHasTheTableInMemoryWaitsForASlot() throws Exception {
        TestOrganisation supplier = TestOrganisation.partner(application, "Tables");
        ImportingRecords importing = application.the(ImportingRecords.class);
        String id = "a".repeat(32);
        ImportingRecords.Wish wish = new ImportingRecords.Wish(false, false, Optional.empty());
        for (Supplier<ImportingRecords.Outcome> step : List.<Supplier<ImportingRecords.Outcome>>of(
                () -> importing.read(new byte[0]), () -> importing.look(id), () -> importing.commit(id, wish))) {
            assertThat(FullSlots.holdUp(TableSlots.SLOTS, () -> supplier.as(Role.SUPPLIER, step)))
                    .isInstanceOf(ImportingRecords.NotTaken.class);
        }
    }

    @Test
    void recordsWithoutAnAuthorisedRegionAreRefusedBeforeTheChainWould() {
        TestWorks works = new TestWorks(2, "DE");
        RegisteringParts.Made made =
                new RegisteringParts.Made(works.code(0), 1, "", "L1", "", TestWorks.thickness(TestWorks.GOOD));
        assertThat(works.<RegisteringParts, RegisteringParts.Outcome>supplier(
                        RegisteringParts.class, it -> it.register(made, PlaceInput.read("FR-IDF", ""), false)))
                .isEqualTo(new RegisteringParts.NotRegistered(
                        List.of(new RecordFault(0, "", "FR-IDF", RecordFault.Kind.REGION, "DE"))));

        byte[] file = ("code,thickness [mm]\n" + works.code(0) + ",2.50\n").getBytes(StandardCharsets.UTF_8);
        String id = ((ImportingRecords.DryRun) works.supplier(ImportingRecords.class, it -> it.read(file))).id();
        assertThat(commit(works, id, Optional.empty()))
                .isEqualTo(new ImportingRecords.NotTaken("part.region", Sentence.of("part.region", "DE")));
        assertThat(commit(works, id, TestWorks.PLACE)).isInstanceOf(ImportingRecords.Receipt.class);
    }

    @Test
    void aSerialNumberOfAnotherRowOrOfARegisteredPartIsNoted() {
        TestWorks works = new TestWorks(4, "DE");
        RegisteringParts.Made made =
                new RegisteringParts.Made(works.code(0), 1, "SN-1", "", "", TestWorks.thickness(TestWorks.GOOD));
        works.supplier(RegisteringParts.class, it -> it.register(made, TestWorks.PLACE, false));
        byte[] file = "code,S/N,thickness [mm]\n%s,SN-1,2.5\n%s,SN-2,2.5\n%s,SN-2,2.5"
                .formatted(works.code(1), works.code(2), works.code(3))
                .getBytes(StandardCharsets.UTF_8);

        ImportingRecords.DryRun run =
                (ImportingRecords.DryRun) works.supplier(ImportingRecords.class, it -> it.read(file));

        assertThat(run.good()).isEqualTo(3);
        assertThat(run.notes())
                .contains(Sentence.of("table.serial-used", 2, "SN-1"), Sentence.of("table.serial-twice", 4, "SN-2", 3));
    }

    private static ImportingRecords.Outcome commit(TestWorks works, String id, Optional<PlaceInput> where) {
        return works.supplier(
                ImportingRecords.class, it -> it.commit(id, new ImportingRecords.Wish(false, false, where)));
    }
}
