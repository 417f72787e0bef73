package com.jitrace.chain.simulation;

import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.node.BlockStore;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.util.Optional;

/** Forwards all calls; subclasses observe some of them. */
public class PassingBlocks implements BlockStore {
    private final BlockStore blocks;

    protected PassingBlocks(BlockStore blocks) {
        this.blocks = blocks;
    }

    @Override
    public Optional<String> haltReason() {
        return blocks.haltReason();
    }

    @Override
    public long height() {
        return blocks.height();
    }

    @Override
    public long certified() {
        return blocks.certified();
    }

    @Override
    public SigningWatermark watermark() {
        return blocks.watermark();
    }

    @Override
    public Optional<ChainNetworkStatus.Disk> disk() throws IOException {
        return blocks.disk();
    }

    @Override
    public void makeDurable() throws IOException {
        blocks.makeDurable();
    }

    @Override
    public void append(long firstIndex, byte[] body, SigningWatermark watermark) throws IOException {
        blocks.append(firstIndex, body, watermark);
    }

    @Override
    public void watermark(SigningWatermark watermark) throws IOException {
        blocks.watermark(watermark);
    }

    @Override
    public void certify(String note) throws IOException {
        blocks.certify(note);
    }

    @Override
    public void sync() throws IOException {
        blocks.sync();
    }

    @Override
    public void replace(long firstIndex, byte[] body, String note) throws IOException {
        blocks.replace(firstIndex, body, note);
    }

    @Override
    public void drop() throws IOException {
        blocks.drop();
    }

    @Override
    public byte[] body(long height) throws IOException {
        return blocks.body(height);
    }

    @Override
    public String certificate(long height) throws IOException {
        return blocks.certificate(height);
    }

    @Override
    public long firstIndex(long height) {
        return blocks.firstIndex(height);
    }

    @Override
    public long heightOf(long index) {
        return blocks.heightOf(index);
    }

    @Override
    public void close() {
        blocks.close();
    }
}
