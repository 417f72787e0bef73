package com.jitrace.app.governance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartnerQuotaTest {
    private final Map<String, String> askers =
            new HashMap<>(Map.of("importer", "brand", "dealer", "importer", "rival", "brand"));

    @Test
    void aDistributorAndThoseBelowItShareOneLimit() {
        admit("dealer", PartnerQuota.PARTNERS_OF_DISTRIBUTOR_MAX - 2);
        assertThat(refusal("dealer")).isEmpty();
        admit("importer", 1);

        assertThat(refusal("importer"))
                .contains("partners.too-many-of-distributor")
                .isEqualTo(refusal("dealer"));
        assertThat(refusal("rival")).isEmpty();
    }

    @Test
    void aFormerPartnerFreesItsPlace() {
        admit("brand", PartnerQuota.PARTNERS_MAX - askers.size());

        assertThat(refusal("brand")).contains("partners.too-many");
        assertThat(refusal("brand", "rival")).isEmpty();
    }

    @Test
    void aPartnerIsAFormerOneThirtyDaysAfterItsLastAuthorisation() {
        TestApplication application = TestApplication.running();
        TestChannel channel = TestChannel.of("Counted");
        TestOrganisation former = TestChannel.authorised("Former");
        for (int days : List.of(29, 31)) {
            // moving the clock would use up the licences of shared brands
            Sql revoked = Sql.of(
                    "UPDATE rm_authorisation SET revoked_at = ? WHERE to_party = ?",
                    application.clock().millis() - Duration.ofDays(days).toMillis(),
                    former.party(channel.brand()));
            application.the(Databases.class).of(channel.brand().id(), session -> {
                revoked.execute(session);
                return true;
            });

            assertThat(application
                            .the(PartnerQuota.class)
                            .formerPartners(channel.brand().id())
                            .contains(former.id().value()))
                    .isEqualTo(days > 30);
        }
        application.the(Databases.class).of(channel.brand().id(), session -> {
            Sql.of("UPDATE rm_authorisation SET revoked_at = 0 WHERE to_party = ?", former.party(channel.brand()))
                    .execute(session);
            return true;
        });
    }

    private void admit(String asker, int partners) {
        IntStream.range(0, partners).forEach(number -> askers.put(asker + number, asker));
    }

    private Optional<String> refusal(String asker, String... former) {
        return PartnerQuota.refusal("brand", asker, askers, Set.of(former));
    }
}
