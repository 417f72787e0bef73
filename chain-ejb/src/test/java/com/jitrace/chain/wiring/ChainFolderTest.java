package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.jitrace.chain.node.peer.NodeFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainFolderTest {
    @Test
    void theFilesOfANewerVersionAreRefusedAndLeftAlone(@TempDir Path home) throws IOException {
        ChainNode.open(NodeSettings.at(home)).close();
        Path format = home.resolve("chain/format");
        assertThat(format).hasContent(String.valueOf(NodeFormat.VERSION));
        String newer = String.valueOf(NodeFormat.VERSION + 1);
        Files.writeString(format, newer);

        assertThatIOException()
                .isThrownBy(() -> ChainNode.open(NodeSettings.at(home)).close())
                .withMessageContaining("was written by a newer version of JiTrace");
        assertThatIOException()
                .isThrownBy(() -> StoppedNodeFolder.open(home).close())
                .withMessageContaining("was written by a newer version of JiTrace");
        assertThat(format).hasContent(newer);
    }
}
