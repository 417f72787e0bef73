package com.jitrace.app.governance.customer;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.governance.customer.LicenceBalance.HeldLicence;
import com.jitrace.app.governance.customer.LicenceBalance.LicenceWarning;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LicenceBalanceTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final HeldLicence YEAR = new HeldLicence("a", 1_000, 0, 365 * DAY);

    private static LicenceBalance onDay(long day, HeldLicence... licences) {
        return new LicenceBalance(List.of(licences), day * DAY);
    }

    @Test
    void warningsAreDueSixtyFourteenAndThreeDaysAheadAndAtTheEnd() {
        assertThat(Stream.of(0, 305, 351, 362).map(day -> onDay(day, YEAR).nextChange() / DAY))
                .containsExactly(305L, 351L, 362L, 365L);
        assertThat(onDay(304, YEAR).warnings()).isEmpty();
        assertThat(onDay(305, YEAR).warnings()).containsExactly(LicenceWarning.ENDS_SOON);
        assertThat(onDay(365, YEAR).warnings()).containsExactly(LicenceWarning.ENDED);
        assertThat(onDay(365, YEAR).nextChange()).isEqualTo(ScheduledTask.NEVER);
        assertThat(onDay(1).warnings()).isEmpty();
    }

    @Test
    void codesOfAnEndedLicenceAreGoneAndAUsedUpOneMakesNoFreshOneLookSmall() {
        assertThat(onDay(20, YEAR, new HeldLicence("b", 500, 0, 10 * DAY)).left())
                .isEqualTo(1_000);
        assertThat(onDay(1, YEAR, new HeldLicence("b", 90_000, 90_000, 100 * DAY))
                        .warnings())
                .isEmpty();
    }

    @Test
    void aRenewalCountsFromThePresentEndAndATopUpFromToday() {
        assertThat(Stream.of(10, 330, 400).map(day -> onDay(day, YEAR).endOfNext(365) / DAY))
                .containsExactly(375L, 730L, 765L);
    }
}
