package com.jitrace.app.sync.chainstatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.StartRefusedException;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChainRulesVersionTest {
    private static final Map<String, Integer> NETWORK =
            Map.of("silent", 0, "older", 4, "upgraded", ChainRulesVersion.NEWEST.version());

    @Test
    void aSettingOrALoneNodeRaisesTheRulesAndNothingLowersThem() {
        TestApplication application = TestApplication.running();
        ChainRulesService rules = application.the(ChainRulesService.class);
        TestSessions.inControlTransaction(Sql.of("UPDATE first_rules SET version = 1")::update);
        ChainRulesVersion third = new ChainRulesVersion(3);

        assertThat(rules.atStart(Optional.empty(), false)).isEqualTo(ChainRulesVersion.FIRST);
        assertThat(rules.atStart(Optional.of(third), false)).isEqualTo(third);
        assertThat(rules.atStart(Optional.empty(), false))
                .as("the setting was lost")
                .isEqualTo(third);
        assertThat(rules.atStart(Optional.empty(), true)).isEqualTo(ChainRulesVersion.NEWEST);
        assertThat(rules.atStart(Optional.empty(), false)).isEqualTo(ChainRulesVersion.NEWEST);
        assertThatExceptionOfType(StartRefusedException.class)
                .isThrownBy(() -> rules.atStart(Optional.of(third), true))
                .withMessageContaining("JITRACE_CHAIN_RULES is 3");
    }

    @Test
    void nodesThatHoldTheRulesBackAreNamed() {
        assertThat(ChainRulesVersion.FIRST.laggingNodes(NETWORK)).contains(List.of("older", "silent"));
        assertThat(ChainRulesVersion.NEWEST.laggingNodes(NETWORK)).isEmpty();
    }
}
