package com.jitrace.app.goods.fileimport;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.custody.KnownItems;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class ImportingInBackgroundTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final ImportingMovements importing = APPLICATION.the(ImportingMovements.class);
    private final TestChannel wine = TestChannel.of("Imported wine");

    private Job ended(ImportingMovements.DryRun file, boolean leaveOut) {
        Job job =
                wine.asBrand(() -> APPLICATION.the(ImportingInBackground.class).start(file, leaveOut));
        APPLICATION.settle();
        return wine.asBrand(() -> APPLICATION.the(Jobs.class).find(job.id())).orElseThrow();
    }

    @Test
    void aJobRecordsTheGoodRowsOnlyIfTheOthersMayBeLeftOutAndTheFileWaitsUntilThen() {
        byte[] csv = ("code,region\n" + wine.code(1) + ",DE-HH\nno code,DE-HH\n").getBytes(StandardCharsets.UTF_8);
        ImportingMovements.DryRun file =
                (ImportingMovements.DryRun) wine.asBrand(() -> importing.read("sell", csv, ZoneOffset.UTC));

        assertThat(ended(file, false).reason()).isEqualTo("movements.faults");
        assertThat(wine.asBrand(importing::unfinished)).containsOnlyKeys(file.id());

        assertThat(ended(file, true).state()).isEqualTo(Job.State.DONE);
        assertThat(wine.asBrand(() -> APPLICATION.the(KnownItems.class).find(wine.ref(), 1))
                        .orElseThrow()
                        .state()
                        .status())
                .isEqualTo("sold");
        assertThat(wine.asBrand(importing::unfinished)).isEmpty();
    }
}
