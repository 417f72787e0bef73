package com.jitrace.chain.adapter.http;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.node.Node;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers every GET below /chain: checkpoint and tiles as C2SP tlog-tiles, proofs as C2SP tlog-proof, blocks, and state proofs. Independent of the
 * HTTP server. Tiles, leaves and blocks never change; tiles and leaves are available up to the published checkpoint, blocks up to the last
 * certified one.
 */
public final class ChainHttpApi {
    private static final int BLOCKS_MAX = 100;
    /** A list of blocks ends with the block that reaches this size. */
    private static final long FEED_BYTES_MAX = 1L << 20;
    /** The largest answers, with blocks of 4 MiB, take about 20 MB of heap each while they are made. */
    private static final int LARGE_ANSWERS_MAX = 3;

    private static final long PLACE_MILLIS_MAX = 1_000;
    private static final int RETRY_SECONDS = 2;
    private static final int LEVELS_MAX = 7;
    private static final Pattern TILE = Pattern.compile(
            "/chain/tile/(entries|[0-9]{1,2})/(?!x000/)((?:x[0-9]{3}/){0,4}[0-9]{3})(?:\\.p/([1-9][0-9]{0,2}))?");
    private static final Pattern NUMBERED = Pattern.compile("/chain/(blocks|entries|proof)/(0|[1-9][0-9]{0,14})");
    /** Only the keys that end in an item have a slash. */
    private static final Pattern KEY_WITH_ITEM = Pattern.compile(
            "(item/|recovery\\.|dispute\\.|stock\\.[0-9a-f]{32}\\.)[0-9A-HJKMNP-TV-Z]{5}/(0|[1-9][0-9]{0,7})");

    private static final Pattern STATE = Pattern.compile("/chain/state/([A-Za-z0-9._/-]{1,200})");
    private static final Pattern FROM = Pattern.compile("(?:.*&)?from=(0|[1-9][0-9]{0,14})(?:&.*)?");

    /** What a closed chain shows to anybody: hashes, and who signs. */
    private static final Pattern ALWAYS_PUBLIC = Pattern.compile(
            "/chain/(genesis|validators|checkpoint|network|succession|epochs|proof/\\d+|tile/\\d+/[0-9xp./]+|state/(validators|operators))");

    private final Node node;
    private final ChainReadAccess access;
    private final Semaphore places;

    public ChainHttpApi(Node node) {
        this(node, ChainReadAccess.ANYBODY);
    }

    public ChainHttpApi(Node node, ChainReadAccess access) {
        this(node, access, new Semaphore(LARGE_ANSWERS_MAX, true));
    }

    /** @param places one for each large answer that may be made at a time */
    ChainHttpApi(Node node, ChainReadAccess access, Semaphore places) {
        this.access = access;
        this.node = node;
        this.places = places;
    }

    /** Makes an answer that takes much memory, or says that the client shall ask again. */
    private HttpAnswer large(Supplier<HttpAnswer> answer) {
        try {
            if (!places.tryAcquire(PLACE_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
                return HttpAnswer.busy(RETRY_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return HttpAnswer.busy(RETRY_SECONDS);
        }
        try {
            return answer.get();
        } finally {
            places.release();
        }
    }

    /** Whether blocks, entries and the state are for admitted auditors only. */
    public boolean isClosed() {
        return !access.admits("");
    }

    /**
     * @param path decoded, starting with /chain/
     * @param query without the question mark; "" if there is none
     * @param headers gives the request's headers by name; "" for one that is missing
     */
    public HttpAnswer answer(String method, String path, String query, UnaryOperator<String> headers) {
        if (ALWAYS_PUBLIC.matcher(path).matches() || !isClosed()) {
            return content(method, path, query).unless(headers.apply("If-None-Match"));
        }
        return access.admits(headers.apply(ChainReadAccess.TOKEN_HEADER))
                ? content(method, path, query).uncached()
                : HttpAnswer.problem(
                        403,
                        "CLOSED",
                        "For admitted auditors only",
                        "ask the operator of this node for a token, and send it as " + ChainReadAccess.TOKEN_HEADER);
    }

    /** The same for a request without headers. */
    public HttpAnswer answer(String method, String path, String query) {
        return answer(method, path, query, name -> "");
    }

    private HttpAnswer content(String method, String path, String query) {
        if (!method.equals("GET") && !method.equals("HEAD")) {
            return HttpAnswer.onlyReading(method);
        }
        return switch (path) {
            case "/chain/genesis" ->
                HttpAnswer.current(
                        HttpAnswer.JSON, ChainApiJson.genesis(node.genesis()).canonical());
            case "/chain/validators" ->
                HttpAnswer.current(
                        HttpAnswer.JSON,
                        ChainApiJson.validators(node.genesis())
                                .with(
                                        "receipts",
                                        List.of(node.identity().receiptVkey().text()))
                                .canonical());
            case "/chain/checkpoint" ->
                node.checkpoint()
                        .map(p -> HttpAnswer.fleeting(HttpAnswer.TEXT, p.checkpoint()))
                        .orElseGet(() -> HttpAnswer.notFound("no block is certified yet"));
            case "/chain/blocks" -> large(() -> blocks(query));
            case "/chain/network" ->
                HttpAnswer.fleeting(
                        HttpAnswer.JSON, NetworkJson.of(node.network()).toString());
            case "/chain/epochs" ->
                HttpAnswer.current(
                        HttpAnswer.JSON, ChainApiJson.epochs(node.epochs()).canonical());
            case "/chain/succession" ->
                HttpAnswer.current(HttpAnswer.JSON, node.succession().canonical());
            default -> matched(path);
        };
    }

    private HttpAnswer matched(String path) {
        Matcher tile = TILE.matcher(path);
        if (tile.matches()) {
            return tile(tile.group(1), number(tile.group(2)), Optional.ofNullable(tile.group(3)));
        }
        Matcher numbered = NUMBERED.matcher(path);
        if (numbered.matches()) {
            long number = Long.parseLong(numbered.group(2));
            return switch (numbered.group(1)) {
                case "blocks" -> large(() -> block(number));
                case "entries" ->
                    number < publishedSize()
                            ? HttpAnswer.lasting(
                                    HttpAnswer.JSON, node.leaves(number, 1).get(0))
                            : HttpAnswer.notFound("no entry " + number);
                default ->
                    node.proof(number)
                            .map(p ->
                                    HttpAnswer.current(HttpAnswer.TEXT, p.text().getBytes(StandardCharsets.UTF_8)))
                            .orElseGet(() -> HttpAnswer.notFound("no entry " + number));
            };
        }
        Matcher state = STATE.matcher(path);
        return state.matches() ? state(state.group(1)) : HttpAnswer.notFound("nothing at this path");
    }

    private HttpAnswer state(String key) {
        if (key.contains("/") && !KEY_WITH_ITEM.matcher(key).matches()) {
            return HttpAnswer.problem(
                    400,
                    "KEY",
                    "No key of the state",
                    "{ref}/{index} follows item/, recovery., dispute. or stock.{lot}.");
        }
        return node.checkpoint().isPresent()
                ? HttpAnswer.current(
                        HttpAnswer.JSON, ChainApiJson.state(node.state(key)).canonical())
                : HttpAnswer.notFound("no block is certified yet");
    }

    private HttpAnswer block(long height) {
        return height < 1 || height > node.head().height()
                ? HttpAnswer.notFound("no block " + height)
                : HttpAnswer.lasting(
                        HttpAnswer.JSON,
                        ChainApiJson.block(node.blocks(height, 1).get(0)));
    }

    /**
     * Blocks in ascending order from a height on, at most 100 or about 1 MiB, but at least one if there is one; "next" is the height for the next
     * request. Not cached for ever, because the last page grows.
     */
    private HttpAnswer blocks(String query) {
        Matcher from = FROM.matcher(query);
        if (!from.matches()) {
            return HttpAnswer.problem(400, "FROM", "from=height is missing", "a height from 1");
        }
        List<byte[]> blocks = new ArrayList<>();
        long next = Math.max(1, Long.parseLong(from.group(1)));
        long bytes = 0;
        List<CertifiedBlock> found = node.blocks(next, 1);
        while (!found.isEmpty()) {
            byte[] block = ChainApiJson.block(found.get(0));
            blocks.add(block);
            bytes += block.length;
            next = found.get(0).height() + 1;
            found = blocks.size() < BLOCKS_MAX && bytes < FEED_BYTES_MAX ? node.blocks(next, 1) : List.of();
        }
        return HttpAnswer.current(HttpAnswer.JSON, ChainApiJson.blocks(blocks, next));
    }

    private static long number(String path) {
        return Long.parseLong(path.replace("x", "").replace("/", ""));
    }

    private HttpAnswer tile(String level, long tile, Optional<String> partial) {
        boolean entries = level.equals("entries");
        int number = entries ? 0 : Integer.parseInt(level);
        int width = partial.map(Integer::parseInt).orElse(MerkleTiles.WIDTH);
        if (number > LEVELS_MAX
                || level.length() > 1 && level.startsWith("0")
                || partial.isPresent() && width >= MerkleTiles.WIDTH
                || MerkleTiles.width(publishedSize(), number, tile) < width) {
            return HttpAnswer.notFound("no such tile yet");
        }
        long first = tile * MerkleTiles.WIDTH;
        if (entries) {
            return large(() -> HttpAnswer.lasting(HttpAnswer.BYTES, BlockBody.encode(node.leaves(first, width))));
        }
        MerkleTiles.Source source = node.tiles();
        byte[] hashes = new byte[width * Hash.BYTES];
        for (int i = 0; i < width; i++) {
            source.hash(number, first + i).copyTo(hashes, i * Hash.BYTES);
        }
        return HttpAnswer.lasting(HttpAnswer.BYTES, hashes);
    }

    private long publishedSize() {
        return node.checkpoint().map(p -> p.index() + 1).orElse(0L);
    }
}
