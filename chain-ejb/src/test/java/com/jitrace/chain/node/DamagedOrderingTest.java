package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DamagedOrderingTest {
    @Test
    void aNodeWhoseOrderingCannotStartIsHaltedBeforeItsFirstStep() {
        Node.Parts sound = MemoryNodeTest.parts(new MemoryBlocks(), new MemoryState());
        DirectOrdering ordering = new DirectOrdering();
        ordering.fail("its files cannot be read");

        try (Node node = Node.assemble(new Node.Parts(
                sound.genesis(), sound.identity(), sound.blocks(), sound.state(), ordering, sound.clock()))) {
            assertThat(node.head().haltReason()).contains("its files cannot be read");
        }
    }
}
