package com.jitrace.chain.block;

import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.merkle.MerkleTiles;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The leaves of a block on disk and on the wire: (uint16 BE length ‖ leaf)*, as in C2SP entry bundles. */
public final class BlockBody {
    private static final int LENGTH_BYTES = 2;
    private static final int BUNDLE_BYTES_MAX = MerkleTiles.WIDTH * (LENGTH_BYTES + ChainLimits.LEAF_BYTES_MAX);

    private BlockBody() {}

    public static byte[] encode(List<byte[]> leaves) {
        ByteBuffer out = ByteBuffer.allocate(
                leaves.stream().mapToInt(leaf -> LENGTH_BYTES + leaf.length).sum());
        leaves.forEach(leaf -> out.putShort((short) leaf.length).put(leaf));
        return out.array();
    }

    /** Throws {@link MalformedStatementException} if the bytes are not such a sequence, or exceed the limits of a block. */
    public static List<byte[]> decode(byte[] body) {
        return decode(body, ChainLimits.BLOCK_BYTES_MAX);
    }

    /** The same for a C2SP entry bundle: its leaves may come from several blocks, and be more than a block may hold. */
    public static List<byte[]> decodeBundle(byte[] bundle) {
        return decode(bundle, BUNDLE_BYTES_MAX);
    }

    private static List<byte[]> decode(byte[] body, int bytesMax) {
        if (body.length > bytesMax) {
            throw MalformedStatementException.limit(body.length + " bytes of leaves; at most " + bytesMax);
        }
        ByteBuffer in = ByteBuffer.wrap(body);
        List<byte[]> leaves = new ArrayList<>();
        while (in.hasRemaining()) {
            int length = in.remaining() < LENGTH_BYTES ? -1 : Short.toUnsignedInt(in.getShort());
            if (length < 0 || length > in.remaining()) {
                throw MalformedStatementException.form("a body that ends inside leaf " + leaves.size());
            }
            byte[] leaf = new byte[length];
            in.get(leaf);
            leaves.add(leaf);
        }
        if (leaves.isEmpty() || leaves.size() > ChainLimits.BLOCK_LEAVES_MAX) {
            throw MalformedStatementException.limit("a block of " + leaves.size() + " leaves");
        }
        return leaves;
    }

    /** The height that the last leaf states; −1 if the body is not a block. */
    public static long height(byte[] body) {
        try {
            List<byte[]> leaves = decode(body);
            return BlockHeader.parse(leaves.get(leaves.size() - 1)).height();
        } catch (MalformedStatementException e) {
            return -1;
        }
    }

    /** Leaves from this index on, of a body that was decoded before; leaves before the index are skipped without a copy. */
    public static List<byte[]> some(byte[] body, int from, int count) {
        ByteBuffer in = ByteBuffer.wrap(body);
        for (int i = 0; i < from && in.hasRemaining(); i++) {
            int length = Short.toUnsignedInt(in.getShort());
            in.position(in.position() + length);
        }
        List<byte[]> leaves = new ArrayList<>();
        while (leaves.size() < count && in.hasRemaining()) {
            byte[] leaf = new byte[Short.toUnsignedInt(in.getShort())];
            in.get(leaf);
            leaves.add(leaf);
        }
        return leaves;
    }
}
