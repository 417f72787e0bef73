package com.jitrace.app.sync.chainstatus;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChainRulesVersionTest {
    private static final Map<String, Integer> NETWORK =
            Map.of("silent", 0, "older", 4, "upgraded", ChainRulesVersion.NEWEST.version());

    @Test
    void onlyALoneNodeRaisesTheRulesAndTheyStayRaised() {
        List<ChainRulesVersion> starts = TestApplication.running()
                .the(Databases.class)
                .control(control -> {
                    Sql.of("UPDATE first_rules SET version = 1").execute(control);
                    return List.of(
                            TestApplication.running()
                                    .the(InitialChainRulesRepository.class)
                                    .stored(NETWORK),
                            TestApplication.running()
                                    .the(InitialChainRulesRepository.class)
                                    .stored(Map.of()),
                            TestApplication.running()
                                    .the(InitialChainRulesRepository.class)
                                    .stored(NETWORK));
                });

        assertThat(starts).containsExactly(ChainRulesVersion.FIRST, ChainRulesVersion.NEWEST, ChainRulesVersion.NEWEST);
    }

    @Test
    void nodesThatHoldTheRulesBackAreNamed() {
        assertThat(ChainRulesVersion.FIRST.laggingNodes(NETWORK)).contains(List.of("older", "silent"));
        assertThat(ChainRulesVersion.NEWEST.laggingNodes(NETWORK)).isEmpty();
    }
}
