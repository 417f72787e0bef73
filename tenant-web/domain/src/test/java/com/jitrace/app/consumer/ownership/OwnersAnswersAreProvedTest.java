package com.jitrace.app.consumer.ownership;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.text.Language;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.proof.CheckpointSigners;
import com.jitrace.chain.proof.LooseJsonReader;
import com.jitrace.chain.proof.PrintedItemLabel;
import com.jitrace.chain.proof.VerdictProofVerifier;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The checker accepts the answer at each stage of an ownership, and no answer that hides the stage. */
class OwnersAnswersAreProvedTest {
    private final VerdictProofBuilder verdictProofBuilder = TestOwner.APPLICATION.the(VerdictProofBuilder.class);

    @Test
    void registeredHandedOnAndStolen() {
        TestOwner first = TestOwner.withAnItem();
        isProvedUnlessChanged(first, "owned", "\"backing\":\"word\"", "\"backing\":\"sale\"");
        TestOwner second = first.another();
        first.presentTo(second);
        isProvedUnlessChanged(second, "owned", "\"key\":\"" + second.key(), "\"key\":\"" + first.key());
        TestOwner.done(second.say(OwnerSignedStatement.Kind.STOLEN));
        isProvedUnlessChanged(second, "stolen", "\"stolen\":true", "\"stolen\":false");
    }

    @Test
    void whileANewKeyIsAnnounced() {
        TestOwner owner = TestOwner.withAnItem();
        OwnerScenes.newKeyIsAnnounced(TestOwner.BAGS, owner.another());
        isProvedUnlessChanged(owner, "owned", "\"recovery\":", "\"hidden\":");
    }

    private void isProvedUnlessChanged(TestOwner owner, String status, String words, String changed) {
        TestOwner.APPLICATION.settleAndPublish();
        ProvableVerdict found = TestOwner.APPLICATION
                .the(VerdictService.class)
                .verifyToProve(Optional.empty(), owner.code(), CheckLocation.NONE);
        String answer = VerdictJson.of(found.verdict(), verdictProofBuilder.prove(found), Language.ENGLISH)
                .toString();
        assertThat(status(answer, owner)).isEqualTo(status);
        assertThatThrownBy(() -> status(answer.replace(words, changed), owner)).hasMessageStartingWith("shown: ");
    }

    private String status(String answer, TestOwner owner) {
        CheckpointSigners signers = new CheckpointSigners(
                Genesis.parse(verdictProofBuilder.genesis()),
                ValidatorSuccession.parse(verdictProofBuilder.succession()));
        return VerdictProofVerifier.check(
                        signers, LooseJsonReader.read(answer.getBytes(UTF_8)), new PrintedItemLabel("", owner.code()))
                .status();
    }
}
