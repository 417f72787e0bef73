package com.jitrace.app.consumer.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.TestSweeps;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class OwnerBackupServiceTest {
    private final TestApplication application = TestApplication.running();
    private final OwnerBackupService ownerBackupService = application.the(OwnerBackupService.class);

    @Test
    void beyondTheQuotaAListStaysAndCannotGrow() {
        String name = "7a".repeat(32);
        assertThat(ownerBackupService.write(name, "AAAA")).isEqualTo(OwnerBackupService.Outcome.STORED);
        TestSessions.inControlTransaction(session -> {
            Sql.of(
                            "INSERT INTO owner_shelf (name_hash, content) VALUES (?, REPEAT('A', ?))",
                            OwnerBackupService.hash(name).substring(0, OwnerBackupService.SHARE_DIGITS),
                            OwnerBackupService.SHARE_CHARACTERS_MAX)
                    .execute(session);
            return true;
        });

        assertThat(ownerBackupService.write(name, "BBBB")).isEqualTo(OwnerBackupService.Outcome.STORED);
        assertThat(ownerBackupService.write(name, "CCCCCCCC")).isEqualTo(OwnerBackupService.Outcome.FULL);
        assertThat(ownerBackupService.read(name)).contains("BBBB");
        assertThat(ownerBackupService.write(name, "")).isEqualTo(OwnerBackupService.Outcome.STORED);
    }

    @Test
    void aListGoesWhenNobodyHasReadItForItsTerm() {
        List<String> names = List.of("7b".repeat(32), "7c".repeat(32));
        names.forEach(name -> ownerBackupService.write(name, "TERM"));
        TestSessions.inControlTransaction(session -> {
            Sql.of("UPDATE owner_shelf SET used_at = ? WHERE content = 'TERM'", TestSweeps.daysAgo(3651))
                    .execute(session);
            return true;
        });
        assertThat(ownerBackupService.read(names.getFirst())).isPresent();
        TestSweeps.control();
        assertThat(names.stream().map(ownerBackupService::read)).containsExactly(Optional.of("TERM"), Optional.empty());
    }
}
