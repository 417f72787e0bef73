package com.jitrace.app.consumer.scananalysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CheckedItemCacheTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final OrganisationId BRAND =
            APPLICATION.the(OrganisationDirectory.class).prepare();

    private final Databases databases = APPLICATION.the(Databases.class);
    private final CheckedItemCache checkedItemCache = new CheckedItemCache(
            APPLICATION.the(QueryCache.class),
            APPLICATION.the(CheckHistoryRepository.class),
            APPLICATION.the(NewlyCheckedItemLogRepository.class));

    @Test
    void historiesFromBeforeAndAfterThePageWasReadAreFound() {
        mark("AAAAA", 20_000, 1);
        assertThat(markOf("AAAAA", 20_001)).isEqualTo(CodeCopyMark.NONE);

        mark("AAAAA", 20_001, 1);

        assertThat(markOf("AAAAA", 20_000)).isEqualTo(CodeCopyMark.COPIED);
        assertThat(markOf("AAAAA", 20_001)).isEqualTo(CodeCopyMark.COPIED);
        assertThat(APPLICATION.count(() -> markOf("AAAAA", 20_002)).statements())
                .isEqualTo(APPLICATION.count(() -> {}).statements());
    }

    @Test
    void aNodeThatHasMissedAPartOfTheLogReadsItsPagesAgain() {
        assertThat(markOf("BBBBB", 0)).isEqualTo(CodeCopyMark.NONE);

        mark("BBBBB", 0, NewlyCheckedItemLogRepository.KEPT_ROWS + 2);

        assertThat(markOf("BBBBB", 0)).isEqualTo(CodeCopyMark.COPIED);
        assertThat(markOf("BBBBB", 1)).isEqualTo(CodeCopyMark.COPIED);
        assertThat(TestSessions.<Long>readOnly(
                        BRAND, Sql.of("SELECT COUNT(*) FROM first_check WHERE number > 0")::number))
                .isEqualTo(NewlyCheckedItemLogRepository.KEPT_ROWS);
    }

    private void mark(String ref, int first, int count) {
        databases.inTransaction(BRAND, () -> {
            IntStream.range(first, first + count)
                    .forEach(index -> APPLICATION
                            .the(CheckHistoryRepository.class)
                            .mark(
                                    new BatchRef(ref),
                                    index,
                                    CodeCopyMark.COPIED,
                                    APPLICATION.clock().millis()));
            return true;
        });
    }

    private CodeCopyMark markOf(String ref, int index) {
        return databases
                .readOnly(
                        BRAND,
                        () -> checkedItemCache.of(
                                BRAND,
                                new BatchRef(ref),
                                index,
                                APPLICATION.clock().millis()))
                .mark();
    }
}
