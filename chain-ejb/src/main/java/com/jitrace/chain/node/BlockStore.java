package com.jitrace.chain.node;

import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.util.Optional;

/** The blocks of a node, its certificates and its watermark. Every write but {@link #certify} is durable before the method returns. */
public interface BlockStore extends AutoCloseable {
    /**
     * Why the stored blocks cannot be trusted, for example damage, or fewer blocks than the watermark states; empty if they can. If present,
     * nothing is written.
     */
    Optional<String> haltReason();

    /** Height of the last block; 0 if there is none. */
    long height();

    /** Height up to which every block has a certificate. */
    long certified();

    /** The height that a reader of this node, such as the application's database, has seen as certified; 0 if none is known. */
    default long expected() {
        return 0;
    }

    SigningWatermark watermark();

    /**
     * Makes durable what was read at the start, and removes an incomplete last write about which nothing was signed. Must be called before the
     * first write, after the caller has verified the blocks.
     */
    void makeDurable() throws IOException;

    /** Appends block {@code height() + 1} and sets the watermark, both or neither. */
    void append(long firstIndex, byte[] body, SigningWatermark watermark) throws IOException;

    /** Appends a block that this node does not sign. */
    default void append(long firstIndex, byte[] body) throws IOException {
        append(firstIndex, body, watermark());
    }

    void watermark(SigningWatermark watermark) throws IOException;

    /** Appends the certificate of block {@code certified() + 1}. It is durable with the next block, or after {@link #sync}. */
    void certify(String note) throws IOException;

    /** Makes the last certificate durable. The caller's thread may be interrupted meanwhile. */
    void sync() throws IOException;

    /**
     * Replaces the last block, which has no certificate, by the block that others certified at its height. The replacement is atomic, also in a
     * crash. {@link #certify} must follow as for every block.
     *
     * @param note the certificate; without it the next start could not tell why the block differs from the one that this node signed
     */
    void replace(long firstIndex, byte[] body, String note) throws IOException;

    /** Removes the last block, which has no certificate. Only allowed if a new epoch made this node's signature for it void. */
    void drop() throws IOException;

    /** Free and total space of the disk that holds the blocks; empty if they are not on a disk. */
    default Optional<ChainNetworkStatus.Disk> disk() throws IOException {
        return Optional.empty();
    }

    byte[] body(long height) throws IOException;

    String certificate(long height) throws IOException;

    /** Log index of a block's first leaf. */
    long firstIndex(long height);

    /** Height of the block that contains this leaf, which must exist. */
    long heightOf(long index);

    @Override
    void close();
}
