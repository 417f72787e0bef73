package com.jitrace.rules;

import java.util.Arrays;
import java.util.Random;
import java.util.zip.Deflater;

/**
 * The reference of benchmarks that have no natural one: the time to compress a fixed text. That runs in native code, so the JVM's compiler does
 * not change it.
 */
public final class ReferenceWork {
    private static final int BYTES = 512 << 10;
    private static final int ROUNDS = 9;

    private ReferenceWork() {}

    /** Fails if the time is longer than this multiple of the reference, which is measured now. */
    public static void atMost(String what, double millis, double timesMax) {
        Ratio.atMost(what + " to the reference work, in ms", millis, millis(), timesMax);
    }

    /** The same, with a goal that is printed beside the figure and fails nothing. */
    public static void atMost(String what, double millis, double timesMax, double goal) {
        Ratio.atMost(what + " to the reference work, in ms", millis, millis(), timesMax, goal);
    }

    private static double millis() {
        byte[] text = new byte[BYTES];
        Random random = new Random(1);
        for (int at = 0; at < BYTES; at++) {
            text[at] = (byte) random.nextInt(8);
        }
        double[] rounds = new double[ROUNDS];
        Arrays.setAll(rounds, round -> compress(text));
        Arrays.sort(rounds);
        return rounds[ROUNDS / 2];
    }

    private static double compress(byte[] text) {
        byte[] output = new byte[BYTES];
        Deflater deflater = new Deflater();
        long begun = System.nanoTime();
        deflater.setInput(text);
        deflater.finish();
        deflater.deflate(output);
        deflater.end();
        return (System.nanoTime() - begun) / 1e6;
    }
}
