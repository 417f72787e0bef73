package com.jitrace.chain.proof;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogFrontier;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.MerkleTiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** A log as C2SP tiles, at its signed checkpoint. It holds one tile of each level and one block at a time. */
public final class TiledLogReader {
    public static final String CHECKPOINT = "/chain/checkpoint";

    private record Tile(String path, long number, byte[] hashes) {}

    private final FileSet files;
    private final CheckpointSigners signers;
    private final CheckpointSigners.Signed checkpoint;
    private final Map<Integer, Tile> tiles = new HashMap<>();

    public TiledLogReader(FileSet files, String chainId) throws IOException {
        this.files = files;
        // first, so that the succession reaches its validators
        String note = new String(files.read(CHECKPOINT), UTF_8);
        this.signers = CheckpointSigners.of(files).expecting(chainId);
        this.checkpoint = signers.signed(note);
    }

    public CheckpointSigners signers() {
        return signers;
    }

    public CheckpointSigners.Signed checkpoint() {
        return checkpoint;
    }

    /** The path of a tile: three digits per element, all but the last with an x; then the width of a partial tile. */
    public static String name(long tile, int width) {
        String name = String.format(Locale.ROOT, "%03d", tile % 1000);
        for (long rest = tile / 1000; rest > 0; rest /= 1000) {
            name = String.format(Locale.ROOT, "x%03d/", rest % 1000) + name;
        }
        return width < MerkleTiles.WIDTH ? name + ".p/" + width : name;
    }

    /**
     * Checks that the leaves from an index on lead to the checkpoint, and that the tiles have their hashes.
     *
     * @param blocks gets the leaves of each block, which are not proved before this method returns
     * @return the root that the log had at that index
     */
    public Hash read(long from, Consumer<List<byte[]>> blocks) throws IOException {
        long size = checkpoint.size();
        require(from <= size, "the log ends at size " + size + ", before the trusted checkpoint");
        // from the same tiles that the loop begins with, which are not read twice
        Hash earlier = frontier(from).root();
        MerkleLogFrontier log = frontier(from - from % MerkleTiles.WIDTH);
        List<byte[]> block = new ArrayList<>();
        while (log.size() < size) {
            long index = log.size();
            List<byte[]> leaves = bundle(index / MerkleTiles.WIDTH);
            log = log.append(leaves.stream().map(MerkleLogTree::leafHash).toList(), this::compare);
            for (byte[] leaf : leaves.subList((int) Math.max(0, from - index), leaves.size())) {
                block.add(leaf);
                require(block.size() <= ChainLimits.BLOCK_LEAVES_MAX, "a block has no end");
                if (CanonicalJson.parse(leaf).text("t").equals("block")) {
                    blocks.accept(List.copyOf(block));
                    block.clear();
                }
            }
        }
        require(log.root().equals(checkpoint.root()) && block.isEmpty(), "the tiles do not lead to the checkpoint");
        return earlier;
    }

    /** Checks that the hashes of all leaves lead to the checkpoint, and that the higher tiles follow from them. It reads no entry. */
    public void checkHashTiles() {
        MerkleLogFrontier log = MerkleLogFrontier.EMPTY;
        while (log.size() < checkpoint.size()) {
            long end = Math.min(checkpoint.size(), log.size() + MerkleTiles.WIDTH);
            log = log.append(
                    LongStream.range(log.size(), end)
                            .mapToObj(index -> hash(0, index))
                            .toList(),
                    this::compare);
        }
        require(log.root().equals(checkpoint.root()), "the tiles do not lead to the checkpoint");
    }

    /** The root that the log had at this size, from hash tiles alone: the subtrees that give it must lead on to the checkpoint. */
    public Hash rootAt(long from) {
        long size = checkpoint.size();
        require(from <= size, "the log ends at size " + size + ", before the trusted checkpoint");
        MerkleLogFrontier earlier = frontier(from);
        List<Hash> perfect = new ArrayList<>(earlier.perfect());
        for (long at = from; at < size; ) {
            long leaves = Long.lowestOneBit(at | Long.highestOneBit(size - at));
            Hash hash = subtree(at, leaves);
            for (long rest = at / leaves; rest % 2 == 1; rest /= 2) {
                hash = MerkleLogTree.nodeHash(perfect.removeLast(), hash);
            }
            perfect.add(hash);
            at += leaves;
        }
        require(
                new MerkleLogFrontier(size, perfect).root().equals(checkpoint.root()),
                "the tiles do not lead to the checkpoint");
        return earlier.root();
    }

    private Hash subtree(long first, long leaves) {
        return MerkleTiles.root((level, index) -> hash(level, (first >> (level * MerkleTiles.HEIGHT)) + index), leaves);
    }

    private List<byte[]> bundle(long number) throws IOException {
        int width = MerkleTiles.width(checkpoint.size(), 0, number);
        String path = "/chain/tile/entries/" + name(number, width);
        List<byte[]> leaves = ProofFailedException.at(path, () -> BlockBody.decodeBundle(files.read(path)));
        require(leaves.size() == width, path + " has " + leaves.size() + " leaves");
        return leaves;
    }

    private MerkleLogFrontier frontier(long size) {
        List<Hash> perfect = new ArrayList<>();
        for (long at = 0; at < size; at += Long.highestOneBit(size - at)) {
            perfect.add(subtree(at, Long.highestOneBit(size - at)));
        }
        return new MerkleLogFrontier(size, perfect);
    }

    private void compare(int level, long index, Hash computed) {
        if (!hash(level, index).equals(computed)) {
            throw new ProofFailedException(
                    tile(level, index / MerkleTiles.WIDTH).path() + " does not fit the entries");
        }
    }

    private Hash hash(int level, long index) {
        return Hash.at(tile(level, index / MerkleTiles.WIDTH).hashes(), (int) (index % MerkleTiles.WIDTH) * Hash.BYTES);
    }

    private Tile tile(int level, long number) {
        Tile tile = tiles.get(level);
        if (tile == null || tile.number() != number) {
            int width = MerkleTiles.width(checkpoint.size(), level, number);
            String path = "/chain/tile/" + level + "/" + name(number, width);
            try {
                tile = new Tile(path, number, files.read(path));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            require(tile.hashes().length == width * Hash.BYTES, path + " has another length");
            tiles.put(level, tile);
        }
        return tile;
    }
}
