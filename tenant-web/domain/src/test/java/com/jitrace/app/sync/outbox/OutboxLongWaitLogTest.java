package com.jitrace.app.sync.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OutboxLongWaitLogTest {
    private static final OrganisationId ORGANISATION = new OrganisationId("a".repeat(32));
    private static final long SINCE = 1_000_000;

    @Test
    void aWaitIsNamedOnceItIsLongAndThenTwiceAMinute() {
        OutboxLongWaitLog log = new OutboxLongWaitLog();
        List<Long> named = new ArrayList<>();
        LongStream.rangeClosed(0, 60)
                .forEach(second -> log.note(ORGANISATION, SINCE + second * 1_000, SINCE, () -> {
                    named.add(second);
                    return "the test";
                }));
        assertThat(named).containsExactly(5L, 35L);
    }
}
