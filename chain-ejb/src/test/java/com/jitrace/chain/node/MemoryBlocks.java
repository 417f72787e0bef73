package com.jitrace.chain.node;

import com.jitrace.chain.validator.SigningWatermark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Blocks in memory. */
public class MemoryBlocks implements BlockStore {
    private final List<byte[]> bodies = new ArrayList<>();
    private final List<Long> firsts = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private SigningWatermark mark = SigningWatermark.NONE;

    @Override
    public Optional<String> haltReason() {
        return Optional.empty();
    }

    @Override
    public synchronized long height() {
        return bodies.size();
    }

    @Override
    public synchronized long certified() {
        return notes.size();
    }

    @Override
    public synchronized SigningWatermark watermark() {
        return mark;
    }

    @Override
    public void makeDurable() {
        // nothing to make durable
    }

    @Override
    public synchronized void append(long firstIndex, byte[] body, SigningWatermark watermark) {
        mark = watermark;
        bodies.add(body);
        firsts.add(firstIndex);
    }

    @Override
    public synchronized void watermark(SigningWatermark watermark) {
        mark = watermark;
    }

    @Override
    public synchronized void certify(String note) {
        notes.add(note);
    }

    @Override
    public void sync() {
        // nothing to make durable
    }

    @Override
    public synchronized void replace(long firstIndex, byte[] body, String note) {
        bodies.set(bodies.size() - 1, body);
        firsts.set(firsts.size() - 1, firstIndex);
    }

    @Override
    public synchronized void drop() {
        bodies.remove(bodies.size() - 1);
        firsts.remove(firsts.size() - 1);
    }

    @Override
    public synchronized byte[] body(long height) {
        return bodies.get((int) height - 1);
    }

    @Override
    public synchronized String certificate(long height) {
        return notes.get((int) height - 1);
    }

    @Override
    public synchronized long firstIndex(long height) {
        return firsts.get((int) height - 1);
    }

    @Override
    public synchronized long heightOf(long index) {
        int at = firsts.size() - 1;
        while (firsts.get(at) > index) {
            at--;
        }
        return at + 1L;
    }

    @Override
    public void close() {
        // nothing to release
    }
}
