package com.jitrace.chain.simulation.council;

import com.jitrace.chain.simulation.Seeds;
import java.io.IOException;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs a chain with several validators many times. */
public final class Council {
    /** The reference is kept because java.util.logging forgets the level of a logger that is garbage-collected. */
    private static final Logger LOG = Logger.getLogger("com.jitrace.chain");

    /** Each seed that this divides also has a life with a lying leader. */
    private static final int LYING_LEADER_EVERY = 10;

    private Council() {}

    private static void live(long seed, Tally tally) throws IOException {
        new Life(seed, tally).live();
        if (seed % LYING_LEADER_EVERY == 0) {
            new LyingLeaderLife(seed / LYING_LEADER_EVERY, tally).live();
        }
    }

    private static Seeds<Tally> seeds(Tally total) {
        LOG.setLevel(Level.OFF);
        return new Seeds<>(Tally::new, Council::live, total::add);
    }

    /** Runs these seeds on several threads until one fails. */
    static Optional<Seeds.Red> liveAll(long from, long count, int threads, Tally tally) throws InterruptedException {
        return seeds(tally).liveAll(from, count, threads);
    }

    /** @param arguments as {@link Seeds#main} */
    public static void main(String[] arguments) throws InterruptedException {
        Tally total = new Tally();
        seeds(total).main(arguments, total);
    }
}
