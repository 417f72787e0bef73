package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.validator.Equivocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class EquivocationStoreTest {
    private static final Equivocation LIE = new Equivocation(
            new VerificationKey("v2.evidence.test", World.publicKey("v2")), "first\n\n— v2 a\n", "second\n\n— v2 b\n");

    @Test
    void aLieOutlivesTheProcessAndTheFirstProofStays() {
        EquivocationEvidenceStorage store = EquivocationEvidenceStorage.memory();
        new EquivocationStore(store).add(LIE);
        EquivocationStore again = new EquivocationStore(store);
        again.add(new Equivocation(LIE.vkey(), "third", "fourth"));
        assertThat(again.all()).isEqualTo(List.of(LIE));
        assertThat(new EquivocationStore(store).all()).isEqualTo(List.of(LIE));
    }

    @Test
    void whatIsDamagedHidesNothingElse() throws IOException {
        EquivocationEvidenceStorage store = EquivocationEvidenceStorage.memory();
        store.keep("00", "{\"first\":1}".getBytes(StandardCharsets.US_ASCII));
        store.keep("01", "torn".getBytes(StandardCharsets.US_ASCII));
        new EquivocationStore(store).add(LIE);
        assertThat(new EquivocationStore(store).all()).isEqualTo(List.of(LIE));
    }
}
