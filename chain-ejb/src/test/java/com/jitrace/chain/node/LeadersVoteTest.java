package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.signing.SignedBatch;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A block becomes final by messages alone: no tick passes in these tests, and the ordering tells nobody but the leader. */
class LeadersVoteTest extends Cluster {
    private String batchId = "";
    private long height;

    @BeforeEach
    void aBlockIsProposed() throws InterruptedException {
        turns(5);
        height = member("v1").node().head().height();
        SignedBatch batch = submitted("v1", "brand");
        batchId = batch.batchId();
        assertThat(member("v1").node().step()).isTrue();
    }

    private void announce(String... names) {
        List.of(names).forEach(name -> member(name).consumer.announced(term, order.getLast()));
        deliver();
    }

    private List<String> haveIt() {
        return members.stream()
                .filter(m -> m.state.batch(batchId).isPresent())
                .map(m -> m.name)
                .toList();
    }

    @Test
    void followersVoteWhenTheLeaderHasWhicheverComesFirst() {
        confirm("v1", "v4");
        confirm("v2", "v4");
        announce("v2");
        assertThat(member("v2").blocks.watermark().height()).isEqualTo(height);
        member("v1").apply();
        deliver();
        assertThat(member("v2").blocks.watermark().height()).isEqualTo(height + 1);
        assertThat(haveIt()).isEmpty();
        announce("v3");
        assertThat(haveIt()).containsExactly("v1", "v2", "v3");
    }

    @Test
    void anotherValidatorsVoteDoesNotSayWhatIsOrdered() {
        announce("v3", "v4");
        member("v2").apply();
        deliver();
        assertThat(member("v2").blocks.watermark().height()).isEqualTo(height + 1);
        assertThat(member("v3").blocks.watermark().height()).isEqualTo(height);
    }
}
