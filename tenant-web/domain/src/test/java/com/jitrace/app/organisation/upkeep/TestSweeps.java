package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.TestApplication;
import java.time.Duration;

/** Applies the terms now, without moving the clock that all tests share. */
public final class TestSweeps {
    private static final TestApplication APPLICATION = TestApplication.running();

    private TestSweeps() {}

    public static void control() {
        APPLICATION.the(ControlDatabaseSweeper.class).sweep(APPLICATION.clock().millis());
    }

    public static void of(OrganisationId organisation) {
        APPLICATION.the(RetentionTask.class).run(organisation);
    }

    public static long daysAgo(int days) {
        return APPLICATION.clock().millis() - Duration.ofDays(days).toMillis();
    }
}
