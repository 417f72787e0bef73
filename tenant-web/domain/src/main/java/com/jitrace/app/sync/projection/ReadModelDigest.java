package com.jitrace.app.sync.projection;

/**
 * SHA-256 over every row of a read model, without the sums and the cursor, in the order of the keys: the same chain gives the same digest. Runs
 * count as such, however they share rows.
 */
public final class ReadModelDigest {

    private ReadModelDigest() {}
}
