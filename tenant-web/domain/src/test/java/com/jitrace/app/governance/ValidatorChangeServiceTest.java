package com.jitrace.app.governance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.FollowerView;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.ValidatorView;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.signing.SecretKey;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ValidatorChangeServiceTest {
    private final TestApplication application = TestApplication.running();
    private final ValidatorChangeService validatorChangeService = application.the(ValidatorChangeService.class);
    private final TestOrganisation operator = TestOrganisation.operator(application);

    @Test
    void whatWouldStopTheNetworkIsNotProposed() {
        String key = new VerificationKey("v2", SecretKey.ofSeed(new byte[32]).publicKey()).text();
        assertThat(add("v2")).isEqualTo("network.no-key");
        assertThat(add(key.replace("v2+", "v1+"))).as("the hash is that of v2").isEqualTo("network.no-key");
        assertThat(add(key)).as("no node follows").isEqualTo("network.not-following");
        assertThat(remove("v9")).isEqualTo("network.unknown-name");
        assertThat(remove("v1")).as("the last one").isEqualTo("network.only-one");
    }

    @Test
    void theNewNodeItselfCanProposeOnceItHasCaughtUp() {
        assertThat(ValidatorChangeService.follows(FollowerView.of(500, 500, true), "v2"))
                .isTrue();
        assertThat(ValidatorChangeService.follows(FollowerView.of(3, 500, true), "v2"))
                .isFalse();
        assertThat(ValidatorChangeService.follows(FollowerView.of(500, 500, false), "v2"))
                .isFalse();
        assertThat(ValidatorChangeService.follows(FollowerView.of(500, 500, true), "v3"))
                .isFalse();
    }

    @Test
    void aFewBlocksBehindCountsAsCaughtUpOnlyOnABusyChain() {
        assertThat(ValidatorChangeService.follows(FollowerView.of(490, 500, true, Optional.of(600L)), "v2"))
                .isTrue();
        assertThat(ValidatorChangeService.follows(FollowerView.of(490, 500, true, Optional.of(9_000L)), "v2"))
                .isFalse();
        assertThat(ValidatorChangeService.follows(FollowerView.of(400, 500, true, Optional.of(600L)), "v2"))
                .isFalse();
    }

    @Test
    void aValidatorThatAnswersButDoesNotSignIsNotReliedOn() {
        assertThat(ValidatorChangeService.signers(ValidatorView.missing(0, "v3")))
                .containsExactly("v1", "v2", "v4");
    }

    private String add(String key) {
        return code(operator.as(Role.OPERATOR, () -> validatorChangeService.add(key)));
    }

    private String remove(String name) {
        return code(operator.as(Role.OPERATOR, () -> validatorChangeService.remove(name)));
    }

    private static String code(ProposalService.Outcome outcome) {
        return ((ProposalService.NotTaken) outcome).code();
    }
}
