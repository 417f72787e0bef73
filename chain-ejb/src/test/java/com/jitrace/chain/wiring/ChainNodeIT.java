package com.jitrace.chain.wiring;

import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.GatewayContract;
import com.jitrace.chain.signing.SecretKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the gateway's contract on a complete node with Ratis, segment files and RocksDB. */
@Tag("deep-chain")
@Tag("always")
class ChainNodeIT extends GatewayContract {
    @TempDir
    Path home;

    private Optional<ChainNode> opened = Optional.empty();

    @Override
    protected ChainGateway open() throws IOException {
        opened = Optional.of(ChainNode.open(NodeSettings.at(home)));
        return opened.get().node();
    }

    @Override
    protected SecretKey operator() throws IOException {
        return KeySeedFile.read(home.resolve("operators/op1.seed"));
    }

    @Override
    protected void close() throws IOException {
        if (opened.isPresent()) {
            opened.get().close();
        }
    }
}
