package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.CommitmentTree;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.goods.serial.store.SerialCipher;
import com.jitrace.chain.merkle.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/** The leaves of one block of an adoption, by the index of their item in the batch (docs/spec/codes.md). */
final class SerialMerkleLeaves implements IntFunction<byte[]> {
    private static final byte[] TAG = "jitrace/v1/serial\n".getBytes(StandardCharsets.US_ASCII);

    private final SerialAdoption adoption;
    private final int block;
    private final List<SerialRow> serials;
    private final byte[] salts;

    SerialMerkleLeaves(SerialCipher secret, SerialAdoption adoption, int block, List<SerialRow> serials) {
        this.adoption = adoption;
        this.block = block;
        this.serials = serials;
        this.salts = secret.salts(adoption, block);
    }

    Hash root() {
        return CommitmentTree.chunk(block, adoption.count(), this);
    }

    PrintedSerial serial(int index) {
        return adoption.serial(serials.get(index % SerialCipher.BLOCK_SERIALS).text());
    }

    byte[] salt(int index) {
        int from = index % SerialCipher.BLOCK_SERIALS * SerialCipher.SALT_BYTES;
        return Arrays.copyOfRange(salts, from, from + SerialCipher.SALT_BYTES);
    }

    @Override
    public byte[] apply(int index) {
        byte[] named = (adoption.ref() + "/" + index + " " + serial(index).name()).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(TAG.length + SerialCipher.SALT_BYTES + named.length)
                .put(TAG)
                .put(salt(index))
                .put(named)
                .array();
    }
}
