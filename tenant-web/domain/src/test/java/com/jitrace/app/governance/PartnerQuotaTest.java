package com.jitrace.app.governance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.governance.tier.PartnerAdmissionService;
import com.jitrace.app.governance.tier.PartnerForm;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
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
            TestSessions.inTransaction(channel.brand().id(), session -> {
                revoked.execute(session);
                return true;
            });

            assertThat(application
                            .the(PartnerQuota.class)
                            .formerPartners(channel.brand().id())
                            .contains(former.id().value()))
                    .isEqualTo(days > 30);
        }
        Sql restored =
                Sql.of("UPDATE rm_authorisation SET revoked_at = 0 WHERE to_party = ?", former.party(channel.brand()));
        TestSessions.inTransaction(channel.brand().id(), session -> {
            restored.execute(session);
            return true;
        });
    }

    @Test
    void anExistingOrganisationNeedsAFreePlaceToo() {
        TestApplication application = TestApplication.running();
        TestChannel channel = TestChannel.of("Counted");
        String reference = channel.shop().id().value();
        PartnerForm form = new PartnerForm("", "", reference, "SHOP", "DE", PartnerForm.USUAL_DAYS, false);
        List<Sql> requests = IntStream.range(0, PartnerQuota.PARTNERS_MAX)
                .mapToObj("%032d"::formatted)
                .map(id -> Sql.of(
                        "(?, ?, ?, 'ADMITTED', 'quota', 0)",
                        id,
                        channel.brand().id().value(),
                        id))
                .toList();
        // real partners would need a database each
        withoutForeignKeys(Sql.of(
                "INSERT INTO partner_request (id, brand_id, partner_id, state, created_by, created_at) VALUES ?",
                Sql.joined(", ", requests)));
        try {
            assertThat(channel.brand()
                            .as(
                                    Role.BRAND_ADMIN,
                                    () -> List.of(
                                            application
                                                    .the(PartnerAdmissionService.class)
                                                    .admit("", form),
                                            application
                                                    .the(PartnerInvitationService.class)
                                                    .inviteKnown(reference))))
                    .isNotEmpty()
                    .allSatisfy(outcome -> assertThat(outcome.toString()).contains("partners.too-many"));
        } finally {
            withoutForeignKeys(Sql.of("DELETE FROM partner_request WHERE created_by = 'quota'"));
        }
    }

    private static void withoutForeignKeys(Sql change) {
        TestSessions.inControlTransaction(session -> {
            Sql.of("SET foreign_key_checks = 0").execute(session);
            try {
                change.execute(session);
                return true;
            } finally {
                Sql.of("SET foreign_key_checks = 1").execute(session);
            }
        });
    }

    private void admit(String asker, int partners) {
        IntStream.range(0, partners).forEach(number -> askers.put(asker + number, asker));
    }

    private Optional<String> refusal(String asker, String... former) {
        return PartnerQuota.refusal("brand", asker, askers, Set.of(former));
    }
}
