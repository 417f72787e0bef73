package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleLogFrontier;
import com.jitrace.chain.merkle.StateMerkleTree;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The values in RocksDB as bytes. */
final class StateValueCodec {
    private static final int PAIR_BYTES = 2 * Hash.BYTES;

    private StateValueCodec() {}

    static byte[] node(StateMerkleTree.Node node) {
        return node instanceof StateMerkleTree.Fork fork
                ? pair('F', fork.left(), fork.right())
                : pair('L', ((StateMerkleTree.Leaf) node).path(), ((StateMerkleTree.Leaf) node).valueHash());
    }

    static StateMerkleTree.Node node(byte[] bytes) {
        Hash first = Hash.at(bytes, 1);
        Hash second = Hash.at(bytes, 1 + Hash.BYTES);
        return bytes[0] == 'F' ? new StateMerkleTree.Fork(first, second) : new StateMerkleTree.Leaf(first, second);
    }

    static byte[] item(ItemMerkleTree.Node node) {
        return node instanceof ItemMerkleTree.Fork fork
                ? pair('F', fork.left(), fork.right())
                : ('U' + ((ItemMerkleTree.Uniform) node).value()).getBytes(StandardCharsets.UTF_8);
    }

    static ItemMerkleTree.Node item(byte[] bytes) {
        return bytes[0] == 'F'
                ? new ItemMerkleTree.Fork(Hash.at(bytes, 1), Hash.at(bytes, 1 + Hash.BYTES))
                : new ItemMerkleTree.Uniform(new String(bytes, 1, bytes.length - 1, StandardCharsets.UTF_8));
    }

    private static byte[] pair(char kind, Hash first, Hash second) {
        byte[] bytes = new byte[1 + PAIR_BYTES];
        bytes[0] = (byte) kind;
        first.copyTo(bytes, 1);
        second.copyTo(bytes, 1 + Hash.BYTES);
        return bytes;
    }

    static byte[] longs(long... values) {
        ByteBuffer buffer = ByteBuffer.allocate(values.length * Long.BYTES);
        Arrays.stream(values).forEach(buffer::putLong);
        return buffer.array();
    }

    /** The time may be −1, before the first block. */
    static byte[] tip(ChainTip tip) {
        return CanonicalJson.EMPTY
                .with("height", tip.height())
                .with("hash", tip.blockHash())
                .with("time", tip.time())
                .with("size", tip.log().size())
                .with("perfect", tip.log().perfect().stream().map(Hash::hex).toList())
                .canonical();
    }

    static ChainTip tip(byte[] bytes) {
        CanonicalJson object = CanonicalJson.parse(bytes);
        return new ChainTip(
                object.whole("height"),
                object.text("hash"),
                object.whole("time"),
                new MerkleLogFrontier(
                        object.whole("size"),
                        object.texts("perfect").stream().map(Hash::hex).toList()));
    }
}
