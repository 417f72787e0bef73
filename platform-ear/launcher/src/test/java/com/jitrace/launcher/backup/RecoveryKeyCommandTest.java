package com.jitrace.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryKeyCommandTest {
    @TempDir
    private Path home;

    @Test
    void thePrivateHalfLeavesTheMachineOnlyWhenTheOperatorShowsTheirCopy() throws IOException {
        RecoveryKeyStore store = new RecoveryKeyStore(home);
        String copy = run("show", "");
        String id = store.current().id();
        assertThatThrownBy(() -> run("confirm", RecoveryKey.generate().text()))
                .hasMessageContaining("are encrypted to " + id);
        assertThatThrownBy(() -> run("confirm", copy.substring(0, 300))).hasMessageContaining("is no recovery key");
        assertThatThrownBy(() -> run("new", "")).hasMessageContaining("would destroy it");
        assertThatThrownBy(() -> BackupCommands.checkRecoveryKey(home))
                .hasMessageContaining("Take the recovery key off");

        run("confirm", copy.replace("\n", "\r\n"));

        assertThat(home.resolve("keys").toFile().list()).containsOnly("recovery-key.pub", "recovery-key.confirmed");
        assertThat(store.current().id()).isEqualTo(id);
        assertThat(BackupCommands.checkRecoveryKey(home)).startsWith("confirmed");
        assertThatThrownBy(() -> run("show", "")).hasMessageContaining("recovery-key new");
    }

    @Test
    void aLostKeyIsReplacedAndAFurtherNodeUsesTheFirstOnes() throws IOException {
        RecoveryKeyStore store = new RecoveryKeyStore(home);
        RecoveryKey ofFirstNode = RecoveryKey.generate();
        run("use", ofFirstNode.text());
        assertThat(store.current().id()).isEqualTo(ofFirstNode.publicHalf().id());
        assertThat(store.isConfirmed()).isTrue();

        run("new", "");

        assertThat(store.current().id()).isNotEqualTo(ofFirstNode.publicHalf().id());
        assertThat(store.isConfirmed()).isFalse();
    }

    @Test
    void anotherKeyDoesNotDestroyOneThatWasNeverConfirmed() throws IOException {
        String first = new RecoveryKeyStore(home).current().id();
        Path aside = home.resolve("keys/recovery-key-" + first + ".asc");

        assertThat(run("use", RecoveryKey.generate().text())).contains(aside.toString());

        assertThat(RecoveryKey.read(aside).publicHalf().id()).isEqualTo(first);
    }

    private String run(String command, String input) throws IOException {
        List<String> said = new ArrayList<>();
        new RecoveryKeyCommand(
                        new RecoveryKeyStore(home),
                        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                        said::add)
                .run(RecoveryKeyAction.valueOf(command.toUpperCase(Locale.ROOT)));
        return String.join("\n", said);
    }
}
