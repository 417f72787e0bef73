package com.jitrace.app.goods.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.identifier.BatchRef;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CommitmentHasherTest {
    private static final int COUNT = 5_003;
    private static final Supplier<BatchCodeGenerator> CODES =
            () -> new BatchCodeGenerator(new BatchRef("7F3KQ"), new Gtin("09506000134352"), COUNT, new byte[32]);

    @Test
    void severalThreadsComputeTheSameTreeAsOne() throws InterruptedException {
        byte[] expected = CommitmentTree.over(COUNT, CODES.get()::commitment).stored();
        for (int threads : new int[] {1, 3}) {
            assertThat(CommitmentHasher.tree(CODES, COUNT, threads, hashed -> {})
                            .stored())
                    .isEqualTo(expected);
        }
    }

    @Test
    void whatAThreadFailsOverIsNotATree() {
        Supplier<BatchCodeGenerator> broken = () -> {
            throw new IllegalArgumentException("no key");
        };
        assertThatIllegalStateException().isThrownBy(() -> CommitmentHasher.tree(broken, COUNT, 2, hashed -> {}));
    }
}
