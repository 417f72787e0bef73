package com.jitrace.chain.adapter.rocksdb;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Checks that a state contains the changes of every block. RocksDB skips zeros in its log and continues behind them. So after a power failure, or
 * on a bad disk, a block in the middle may be missing while the newest one is there. Such a state is rebuilt from the blocks.
 */
final class StateHeightCheck {
    private static final System.Logger LOG = System.getLogger(StateHeightCheck.class.getName());

    private StateHeightCheck() {}

    /** Whether the store has the key of every height from 0 to this one. */
    static boolean whole(RocksDB db, long newest) {
        try (Slice end = new Slice(StateKeys.height(newest + 1));
                ReadOptions range = new ReadOptions().setIterateUpperBound(end);
                RocksIterator blocks = db.newIterator(range)) {
            long height = 0;
            blocks.seek(StateKeys.height(0));
            while (blocks.isValid() && Arrays.equals(blocks.key(), StateKeys.height(height))) {
                height++;
                blocks.next();
            }
            if (height <= newest) {
                LOG.log(Level.WARNING, "the state of height {0} lacks height {1}: it is made again", newest, height);
            }
            return height > newest;
        }
    }
}
