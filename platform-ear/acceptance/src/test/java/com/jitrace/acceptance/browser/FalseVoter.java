package com.jitrace.acceptance.browser;

import com.jitrace.chain.adapter.peer.TcpPeers;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.gateway.LeaderFault;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.validator.Vote;
import com.jitrace.chain.wiring.KeySeedFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An attacker who has a validator's key and sends false votes or complaints in its name. */
final class FalseVoter implements AutoCloseable {
    /** Far above the size that a chain reaches in a test, so that these votes certify nothing. */
    static final long SIZE = 1_000_000;

    private final String name;
    private final String first;
    private final String origin;
    private final SecretKey key;
    private final TcpPeers peers;

    /** @param home data folder of the validator whose key the attacker uses */
    FalseVoter(Path home) throws IOException {
        Path chain = home.resolve("chain");
        CanonicalJson network = CanonicalJson.parse(Files.readAllBytes(chain.resolve("network.json")));
        Genesis genesis = Genesis.parse(Files.readAllBytes(chain.resolve("genesis.json")));
        Map<String, InetSocketAddress> places = new TreeMap<>();
        for (Json node : ((Json.Array) network.get("nodes").orElseThrow()).values()) {
            CanonicalJson place = (CanonicalJson) node;
            places.put(place.text("name"), TcpPeers.loopback(Math.toIntExact(place.whole("peer"))));
        }
        name = network.text("self");
        first = genesis.validators().get(0).name();
        origin = genesis.origin();
        key = KeySeedFile.read(chain.resolve("keys/vote.seed"));
        places.remove(name);
        peers = new TcpPeers(
                new TcpPeers.Settings(name, genesis.chainId(), TcpPeers.loopback(0), places, Optional.empty()));
    }

    String name() {
        return name;
    }

    /** Sends the application's validator a vote for this root. */
    void voteFor(String root) {
        CheckpointText text = new CheckpointText(origin, SIZE, Hash.over(root.getBytes(StandardCharsets.UTF_8)));
        Vote vote = new Vote(text, NoteSignatureLine.sign(text.text(), name, key));
        peers.send(
                first,
                new PeerMessage.Standing(
                        0, Optional.empty(), System.currentTimeMillis(), Optional.of(vote.note()), 0, 0));
    }

    void complainAbout(String leader) {
        peers.sendToAll(new PeerMessage.Complaint(leader, LeaderFault.TWO_BLOCKS));
    }

    @Override
    public void close() {
        peers.close();
    }
}
