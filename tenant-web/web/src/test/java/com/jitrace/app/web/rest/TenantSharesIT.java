package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.table.TableMemorySlots;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** What an organisation can still do while others hold the shared pools. */
class TenantSharesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();

    @Test
    void aSmallImportNeedsNeitherASlotForLargeTablesNorReadingMemory() throws InterruptedException {
        Batch wine = BRAND.released(BRAND.product("Wine"), 1);
        try (FullSlots tables = FullSlots.of(TableMemorySlots.SLOTS);
                MemoryWorkSlots.Slot wholeHeap = ReadMemoryBudget.await(Long.MAX_VALUE)) {
            String id = BRAND.user
                    .csv("imports?act=sell", "code,region", wine.code(0) + ",DE-HH")
                    .expect(201)
                    .object()
                    .getString("id");

            BRAND.user.record("imports/" + id + "/commits", Body.EMPTY);
        }
    }

    @Test
    void aLargeImportGetsTheSlotThatAnotherOwnerCannotTake() throws InterruptedException {
        try (FullSlots tables = FullSlots.of(TableMemorySlots.SLOTS)) {
            BRAND.user
                    .csv("imports?act=sell", "code,region", ("x".repeat(300) + ",DE\n").repeat(1_000))
                    .expect(201);
        }
    }

    @Test
    void aSmallFileWithManyRowsStillReservesMemory() throws Exception {
        FutureTask<Reply> upload =
                new FutureTask<>(() -> BRAND.user.csv("imports?act=sell", "code,region", "x,DE\n".repeat(10_000)));
        try (MemoryWorkSlots.Slot wholeHeap = ReadMemoryBudget.await(Long.MAX_VALUE)) {
            Thread.ofPlatform().daemon().start(upload);
            while (ReadMemoryBudget.SLOTS.waiting() == 0 && !upload.isDone()) {
                Thread.onSpinWait();
            }
            assertThat(upload).isNotDone();
        }

        upload.get().expect(201);
        assertThat(ReadMemoryBudget.SLOTS.taken()).isZero();
    }

    @Test
    void aSmallJobRunsWithoutAThreadForLongOnes() {
        String product = BRAND.product("Wine");
        APPLICATION.settle();
        String large = order(product, 50_001);
        String small = order(product, 10);

        while (APPLICATION.takeTurn(WorkKind.SMALL_JOBS)) {
            // the next organisation
        }

        assertThat(BRAND.user.read(small).getString("state")).isEqualTo("DONE");
        assertThat(BRAND.user.read(large).getString("state")).isEqualTo("WAITING");
        BRAND.admin.post(large + "/cancellations", Body.EMPTY).expect(202);
    }

    private static String order(String product, int count) {
        JsonObject ordered = BRAND.admin
                .post("batches", Body.of("product", product).and("count", count))
                .expect(202)
                .object();
        return "jobs/" + ordered.getString("job");
    }
}
