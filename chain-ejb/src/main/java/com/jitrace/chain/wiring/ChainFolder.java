package com.jitrace.chain.wiring;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.node.NodeIdentity;
import com.jitrace.chain.node.peer.NodeFormat;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.tls.NodeCertificate;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files of a node's chain folder, except the blocks: {@code keys/vote.seed, keys/vote.<n>.seed, keys/vote-<epoch>.seed, keys/receipt.seed,
 * keys/tls.pem, epochs/<epoch>.json, format, lock}.
 */
public record ChainFolder(Path path) {
    private static final String KEYS = "keys";
    private static final String EPOCHS = "epochs";
    private static final String FORMAT = "format";

    /** Marks the files as those of this version, so that an older one refuses them. */
    void markFormat() throws IOException {
        if (format() < NodeFormat.VERSION) {
            AtomicFileWriter.write(
                    path.resolve(FORMAT + ".next"),
                    (NodeFormat.VERSION + "\n").getBytes(StandardCharsets.UTF_8),
                    path.resolve(FORMAT));
        }
    }

    private int format() throws IOException {
        Path file = path.resolve(FORMAT);
        try {
            return Files.exists(file) ? Integer.parseInt(Files.readString(file).strip()) : 1;
        } catch (NumberFormatException e) {
            throw new UnusableChainFolderException(file + " is damaged: it must hold the number of the format", e);
        }
    }

    /** Locks the chain until the channel is closed: only one process may open it at a time. The files of a newer version are refused. */
    FileChannel lock() throws IOException {
        if (format() > NodeFormat.VERSION) {
            throw new UnusableChainFolderException(
                    "the chain in " + path + " was written by a newer version of JiTrace:"
                            + " run that version, or restore the backup from before the upgrade");
        }
        Path file = path.resolve("lock");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            channel.close();
            throw new IOException("this process has opened the chain in " + file + " already", e);
        }
        channel.close();
        throw new IOException("another process has opened the chain: " + file + " is locked; stop that node first");
    }

    SecretKey voteKey() throws IOException {
        return KeySeedFile.readOrCreate(VoteKeyFiles.first(path));
    }

    /** This node's vote key for that epoch; created if there is none. */
    SecretKey voteKey(long epoch) throws IOException {
        return KeySeedFile.readOrCreate(seed(epoch));
    }

    private Path seed(long epoch) {
        return path.resolve(KEYS).resolve("vote-" + epoch + ".seed");
    }

    private Path tlsFile() {
        return path.resolve(KEYS).resolve("tls.pem");
    }

    /** This node's TLS certificate; empty if it has none. */
    Optional<NodeCertificate> certificate() throws IOException {
        try {
            return Files.exists(tlsFile())
                    ? Optional.of(NodeCertificate.ofPem(Files.readAllBytes(tlsFile())))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new IOException(tlsFile() + ": " + e.getMessage(), e);
        }
    }

    /** This node's TLS certificate; created with this name if there is none. */
    NodeCertificate certificate(String name) throws IOException {
        Optional<NodeCertificate> there = certificate();
        if (there.isPresent()) {
            return there.get();
        }
        NodeCertificate made = NodeCertificate.make(name, Instant.now());
        KeySeedFile.writeSecret(tlsFile(), made.pem());
        return made;
    }

    /** This node's name with all its vote keys; the validator set of a block decides which one is used. */
    NodeIdentity identity(Genesis genesis, EpochDocuments epochs) throws IOException {
        List<SecretKey> keys = new ArrayList<>(VoteKeyFiles.of(path));
        for (EpochDocument document : epochs.documents()) {
            if (Files.exists(seed(document.epoch()))) {
                keys.add(KeySeedFile.read(seed(document.epoch())));
            }
        }
        SecretKey receiptKey = KeySeedFile.readOrCreate(path.resolve(KEYS).resolve("receipt.seed"));
        return new NodeIdentity(name(genesis), keys, receiptKey);
    }

    private String name(Genesis genesis) throws IOException {
        if (ChainNodeAddresses.exists(path)) {
            return ChainNodeAddresses.read(path).self();
        }
        SecretKey voteKey = voteKey();
        return genesis.validators().stream()
                .filter(v -> v.key().equals(voteKey.publicKey()))
                .map(VerificationKey::name)
                .findFirst()
                .orElseThrow(() -> new IOException("the vote key in " + path + " is no validator's of this chain"));
    }

    /** The operators' documents that are installed on this node. */
    public EpochDocuments epochs(Genesis genesis) throws IOException {
        List<EpochDocument> documents = new ArrayList<>();
        Optional<EpochDocument> next = document(genesis.epoch() + 1);
        while (next.isPresent()) {
            documents.add(next.get());
            next = document(next.get().epoch() + 1);
        }
        try {
            return EpochDocuments.of(genesis, documents);
        } catch (IllegalArgumentException e) {
            throw new IOException("epochs in " + path + ": " + e.getMessage(), e);
        }
    }

    private Path file(long epoch) {
        return path.resolve(EPOCHS).resolve(epoch + ".json");
    }

    private Optional<EpochDocument> document(long epoch) throws IOException {
        try {
            return Files.exists(file(epoch))
                    ? Optional.of(EpochDocument.parse(Files.readAllBytes(file(epoch))))
                    : Optional.empty();
        } catch (MalformedStatementException e) {
            throw new IOException(file(epoch) + ": " + e.detail(), e);
        }
    }

    void install(EpochDocument document) throws IOException {
        Path file = file(document.epoch());
        Files.createDirectories(path.resolve(EPOCHS));
        AtomicFileWriter.write(
                file.resolveSibling(document.epoch() + ".next"), document.json().canonical(), file);
    }
}
