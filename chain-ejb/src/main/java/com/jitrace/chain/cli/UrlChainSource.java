package com.jitrace.chain.cli;

import com.jitrace.chain.adapter.http.ChainReadAccess;
import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.proof.FileSet;
import com.jitrace.chain.proof.TiledLogReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** The read interface of a node. */
final class UrlChainSource implements ChainSource, FileSet {
    /** For the connection, the head of an answer, and each piece of its body. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int PIECE_BYTES = 64 << 10;
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int BUSY = 503;
    private static final int BUSY_TRIES_MAX = 30;
    private static final long BUSY_SECONDS_MAX = 10;
    private static final int ANSWER_BYTES_MAX = 64 << 20;

    private final HttpClient client;
    private final String base;
    private final Duration timeout;
    private final Optional<String> token;

    UrlChainSource(String base) {
        this(base, TIMEOUT, tokens());
    }

    /** Follows no redirect, so that a site cannot let the operator answer in its name. */
    static UrlChainSource direct(String base) {
        return new UrlChainSource(base, TIMEOUT, tokens(), HttpClient.Redirect.NEVER);
    }

    static boolean isAddress(String place) {
        return place.startsWith("http://") || place.startsWith("https://");
    }

    private static String tokens() {
        return System.getenv().getOrDefault("JITRACE_CHAIN_TOKENS", "");
    }

    /** @param tokens {@code address=token} with blanks between them; a node gets only its own */
    UrlChainSource(String base, Duration timeout, String tokens) {
        this(base, timeout, tokens, HttpClient.Redirect.NORMAL);
    }

    private UrlChainSource(String base, Duration timeout, String tokens, HttpClient.Redirect redirects) {
        this.base = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
        this.timeout = timeout;
        this.token = Pattern.compile("(?:^|\\s)" + Pattern.quote(this.base) + "/?=(\\S+)")
                .matcher(tokens)
                .results()
                .map(found -> found.group(1))
                .findFirst();
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout)
                .followRedirects(token.isPresent() ? HttpClient.Redirect.NEVER : redirects)
                .build();
    }

    @Override
    public Optional<byte[]> find(String path) throws IOException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(base + path)).timeout(timeout);
        token.ifPresent(own -> request.header(ChainReadAccess.TOKEN_HEADER, own));
        try {
            for (int tries = 1; ; tries++) {
                HttpResponse<InputStream> response =
                        client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
                try (InputStream body = response.body()) {
                    if (response.statusCode() == OK) {
                        return Optional.of(content(body, path));
                    } else if (response.statusCode() == NOT_FOUND) {
                        return Optional.empty();
                    } else if (response.statusCode() == FORBIDDEN) {
                        throw new NodeAccessDeniedException(path
                                + " answers 403; for a closed chain ask the node's operator for a new token and set JITRACE_CHAIN_TOKENS="
                                + base + "=<token>, or check its hashes with chain.jar verify --public");
                    } else if (response.statusCode() != BUSY || tries == BUSY_TRIES_MAX) {
                        throw new IOException(path + " answers " + response.statusCode());
                    }
                }
                TimeUnit.SECONDS.sleep(secondsToWait(response));
            }
        } catch (ConnectException e) {
            throw new IOException("no connection to " + base, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static long secondsToWait(HttpResponse<?> response) {
        return response.headers()
                .firstValue("Retry-After")
                .filter(seconds -> seconds.matches("[0-9]{1,9}"))
                .map(seconds -> Math.min(BUSY_SECONDS_MAX, Long.parseLong(seconds)))
                .orElse(1L);
    }

    private byte[] content(InputStream body, String path) throws IOException, InterruptedException {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        byte[] piece = piece(body, path);
        while (piece.length > 0) {
            read.writeBytes(piece);
            if (read.size() > ANSWER_BYTES_MAX) {
                throw new IOException(path + " answers more than " + ANSWER_BYTES_MAX + " bytes");
            }
            piece = piece(body, path);
        }
        return read.toByteArray();
    }

    /** The request's own timeout ends with the head of the answer, so a body that stalls needs another one. */
    private byte[] piece(InputStream body, String path) throws IOException, InterruptedException {
        FutureTask<byte[]> reading = new FutureTask<>(() -> body.readNBytes(PIECE_BYTES));
        Thread.ofVirtual().start(reading);
        try {
            return reading.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException(
                    path + " stalls: less than " + PIECE_BYTES + " bytes came in " + timeout.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(path + " breaks off: " + e.getCause(), e);
        }
    }

    @Override
    public Genesis genesis() throws IOException {
        CanonicalJson answer = CanonicalJson.parse(read("/chain/genesis"));
        if (answer.get("genesis").orElse(CanonicalJson.EMPTY) instanceof CanonicalJson genesis) {
            return Genesis.parse(genesis.canonical());
        }
        throw MalformedStatementException.form("no genesis");
    }

    @Override
    public EpochDocuments epochs() throws IOException {
        Optional<CanonicalJson> answer = find("/chain/epochs").map(CanonicalJson::parse);
        List<EpochDocument> documents = new ArrayList<>();
        if (answer.flatMap(a -> a.get("epochs")).orElse(CanonicalJson.EMPTY) instanceof Json.Array array) {
            for (Json element : array.values()) {
                documents.add(EpochDocument.of(element instanceof CanonicalJson object ? object : CanonicalJson.EMPTY));
            }
        }
        try {
            return EpochDocuments.of(genesis(), documents);
        } catch (IllegalArgumentException e) {
            throw MalformedStatementException.form("epochs: " + e.getMessage());
        }
    }

    @Override
    public List<Claim> blocks(long fromHeight) throws IOException {
        CanonicalJson answer = CanonicalJson.parse(read("/chain/blocks?from=" + fromHeight));
        List<Claim> claims = new ArrayList<>();
        try {
            if (answer.get("blocks").orElse(CanonicalJson.EMPTY) instanceof Json.Array array) {
                for (Json element : array.values()) {
                    CanonicalJson block = element instanceof CanonicalJson object ? object : CanonicalJson.EMPTY;
                    claims.add(new Claim(Base64.getDecoder().decode(block.text("body")), block.text("certificate")));
                }
            }
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw MalformedStatementException.form("block " + (fromHeight + claims.size()) + ": " + e.getMessage());
        }
        return claims;
    }

    @Override
    public Optional<String> checkpoint() throws IOException {
        return find("/chain/checkpoint").map(note -> new String(note, StandardCharsets.UTF_8));
    }

    /** Compares every tile and every entry bundle up to the published checkpoint. */
    @Override
    public Optional<String> wrongBeside(ChainTip tip, StateStore replayed, VerificationProgress progress)
            throws IOException {
        long size = checkpoint()
                .flatMap(CheckpointCertificate::parse)
                .map(c -> Math.min(c.checkpoint().size(), tip.log().size()))
                .orElse(0L);
        long tiles = 0;
        for (int level = 0; MerkleTiles.width(size, level, 0) > 0; level++) {
            for (long tile = 0; MerkleTiles.width(size, level, tile) > 0; tile++) {
                int width = MerkleTiles.width(size, level, tile);
                Optional<String> wrong = wrong(level, tile, width, expected(replayed.tiles(), level, tile, width));
                if (wrong.isPresent()) {
                    return wrong;
                }
                progress.also("reading tiles", ++tiles);
            }
        }
        return Optional.empty();
    }

    private static byte[] expected(MerkleTiles.Source recomputed, int level, long tile, int width) {
        byte[] hashes = new byte[width * Hash.BYTES];
        for (int i = 0; i < width; i++) {
            recomputed.hash(level, tile * MerkleTiles.WIDTH + i).copyTo(hashes, i * Hash.BYTES);
        }
        return hashes;
    }

    private Optional<String> wrong(int level, long tile, int width, byte[] expected) throws IOException {
        String path = "/chain/tile/" + level + "/" + TiledLogReader.name(tile, width);
        if (!Arrays.equals(find(path).orElse(new byte[0]), expected)) {
            return Optional.of("tile " + path);
        }
        String bundle = "/chain/tile/entries/" + TiledLogReader.name(tile, width);
        return level == 0 && !Arrays.equals(hashes(find(bundle).orElse(new byte[0])), expected)
                ? Optional.of("entry bundle " + bundle)
                : Optional.empty();
    }

    /** The leaf hashes of an entry bundle; empty if the bytes are not one. */
    static byte[] hashes(byte[] bundle) {
        try {
            List<byte[]> leaves = BlockBody.decodeBundle(bundle);
            byte[] hashes = new byte[leaves.size() * Hash.BYTES];
            for (int i = 0; i < leaves.size(); i++) {
                MerkleLogTree.leafHash(leaves.get(i)).copyTo(hashes, i * Hash.BYTES);
            }
            return hashes;
        } catch (MalformedStatementException e) {
            return new byte[0];
        }
    }
}
