package com.jitrace.app.web.rest.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.rest.AtOnce;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A licence is sent once, and the chain holds a brand to what the operators signed, whatever the databases say. */
class SignedLicencesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation OPERATORS = TestOrganisation.operator(APPLICATION);
    private static final ApiClient SIGNER = ApiClient.of(OPERATORS.person(Role.OPERATOR));

    /** Has no signing key, so its proposals stay open. */
    private static final ApiClient PROPOSER = ApiClient.of(OPERATORS.anotherPerson(Role.OPERATOR));

    private static final TestBrand BRAND = TestBrand.licensed("Small licence", 10, Duration.ofDays(365));
    private static final int RACES = 5;

    @Test
    void aWrongSignatureIsNotTaken() {
        String proposal = "proposals/" + propose();
        Body wrong = Body.of("operator", "op1").and("signatures", List.of("A".repeat(86) + "=="));
        assertThat(SIGNER.post(proposal + "/approvals", wrong).faults()).containsExactly("proposals.wrong-signature");
        SIGNER.record(proposal + "/approvals", Body.EMPTY);
    }

    @Test
    void twoSignaturesAtTheSameMomentSendItOnce() throws Exception {
        for (int race = 0; race < RACES; race++) {
            String proposal = "proposals/" + propose();
            long before = submissions();
            assertThat(AtOnce.each(
                            List.of(SIGNER, SIGNER),
                            signer -> signer.post(proposal + "/approvals", Body.EMPTY)
                                    .status()))
                    .containsExactlyInAnyOrder(202, 422);
            assertThat(SIGNER.read(proposal).getString("state")).isEqualTo("SENT");
            assertThat(submissions()).isEqualTo(before + 1);
        }
        APPLICATION.settle();
    }

    @Test
    void aLicenceThatWasRaisedAfterItsSignatureIsRefusedByTheChain() {
        Reply signed =
                SIGNER.post("proposals/" + propose() + "/approvals", Body.EMPTY).expect(202);
        change(
                OPERATORS,
                Sql.of(
                        "UPDATE outbox SET statements = REPLACE(statements, ?, ?) WHERE id = ?",
                        "\"granted\":7,",
                        "\"granted\":7000,",
                        signed.object().getJsonArray("submissions").getInt(0)));
        assertThat(SIGNER.outcomes(signed))
                .extracting(outcome -> outcome.getString("reason", ""))
                .containsExactly("APPROVALS");
    }

    @Test
    void anOrderBeyondTheLicenceIsRefusedByTheChain() {
        String product = BRAND.product("Scarce wine");
        change(BRAND.organisation, Sql.of("UPDATE rm_licence SET granted = granted + 1000"));
        JsonObject batch = BRAND.admin.read("batches/" + BRAND.organisation.codes(new ProductId(product), 100));
        assertThat(BRAND.admin.read("submissions/" + batch.get("submission")).getString("reason", ""))
                .isEqualTo("LICENCE_EXCEEDED");
    }

    private static String propose() {
        Body licence = Body.of("codes", 7)
                .and(
                        "until",
                        APPLICATION.clock().millis() + Duration.ofDays(400).toMillis());
        return PROPOSER.post("organisations/" + BRAND.organisation.id().value() + "/licences", licence)
                .expect(202)
                .object()
                .getString("proposal");
    }

    private static long submissions() {
        return TestSessions.inTransaction(OPERATORS.id(), Sql.of("SELECT COUNT(*) FROM outbox")::number);
    }

    private static void change(TestOrganisation organisation, Sql update) {
        TestSessions.inTransaction(organisation.id(), session -> {
            update.execute(session);
            return true;
        });
    }
}
