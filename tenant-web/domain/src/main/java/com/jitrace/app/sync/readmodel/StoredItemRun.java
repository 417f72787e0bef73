package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A row of a table of runs. Stock and the items that were sold from it share a row, so that a sale changes one row and no index. Such a row is
 * mixed: it lies within one group of {@value #GROUP_ITEMS} item numbers, and has both sold and unsold items.
 *
 * @param whole all items of the row, with the state of those that {@code soldBits} does not mark
 * @param soldBits bit n marks item {@code whole.first() + n} as sold
 * @param soldRegion where the marked items were sold, or ""
 */
record StoredItemRun(BatchRef ref, ItemStateRun whole, long soldBits, String soldRegion) {
    static final int GROUP_ITEMS = Long.SIZE;

    StoredItemRun(BatchRef ref, ItemStateRun run) {
        this(ref, run, 0, "");
    }

    boolean isMixed() {
        return soldBits != 0;
    }

    /** Its runs, ascending. */
    List<ItemStateRun> runs() {
        if (!isMixed()) {
            return List.of(whole);
        }
        ItemState sold = soldState();
        List<ItemStateRun> runs = new ArrayList<>();
        int done = 0;
        while (done < whole.count()) {
            long rest = soldBits >>> done;
            boolean isSold = (rest & 1) == 1;
            int count = Math.min(Long.numberOfTrailingZeros(isSold ? ~rest : rest), whole.count() - done);
            int first = whole.first() + done;
            runs.add(new ItemStateRun(first, first + count - 1, isSold ? sold : whole.state()));
            done += count;
        }
        return runs;
    }

    /** Its runs without the marked items. */
    List<ItemStateRun> unmarkedRuns() {
        return runs().stream().filter(run -> run.state().equals(whole.state())).toList();
    }

    /** @param index of one of its items */
    ItemState stateOf(int index) {
        return ((soldBits >>> (index - whole.first())) & 1) == 1 ? soldState() : whole.state();
    }

    private ItemState soldState() {
        return whole.state().soldIn(soldRegion);
    }

    /** The runs of a batch's ascending rows, with equal neighbours merged. */
    static List<ItemStateRun> unpack(List<StoredItemRun> rows) {
        List<ItemStateRun> runs = new ArrayList<>();
        rows.forEach(row -> runs.addAll(row.runs()));
        return ItemStateRun.merged(runs);
    }

    /** The rows for a batch's ascending runs, whose equal neighbours are merged. */
    static List<StoredItemRun> pack(BatchRef ref, List<ItemStateRun> runs) {
        List<StoredItemRun> rows = new ArrayList<>();
        Deque<ItemStateRun> left = new ArrayDeque<>(runs);
        while (!left.isEmpty()) {
            ItemStateRun run = left.removeFirst();
            int groupFirst = run.last() - run.last() % GROUP_ITEMS;
            if (left.isEmpty() || !canShareARow(run, left.getFirst())) {
                rows.add(new StoredItemRun(ref, run));
            } else if (run.first() < groupFirst) {
                rows.add(new StoredItemRun(ref, new ItemStateRun(run.first(), groupFirst - 1, run.state())));
                left.addFirst(new ItemStateRun(groupFirst, run.last(), run.state()));
            } else {
                rows.add(takeMixed(ref, run, left, groupFirst + GROUP_ITEMS - 1));
            }
        }
        return rows;
    }

    private static boolean canShareARow(ItemStateRun run, ItemStateRun next) {
        return run.last() + 1 == next.first()
                && next.first() % GROUP_ITEMS != 0
                && (isSoldFrom(run.state(), next.state()) || isSoldFrom(next.state(), run.state()));
    }

    private static boolean isSoldFrom(ItemState sold, ItemState stock) {
        return stock.status().equals(ItemState.RELEASED)
                && stock.addressee().isEmpty()
                && sold.equals(stock.soldIn(sold.region()));
    }

    /** Takes from {@code left} what shares a row with this run, up to the last item of its group. */
    private static StoredItemRun takeMixed(BatchRef ref, ItemStateRun first, Deque<ItemStateRun> left, int groupLast) {
        boolean beginsSold = first.state().status().equals(ItemState.SOLD);
        ItemState sold = (beginsSold ? first : left.getFirst()).state();
        ItemState stock = (beginsSold ? left.getFirst() : first).state();
        long bits = beginsSold ? bits(first.count()) : 0;
        int last = first.last();
        while (last < groupLast && !left.isEmpty() && left.getFirst().first() == last + 1) {
            ItemStateRun next = left.getFirst();
            boolean isSold = next.state().equals(sold);
            if (!isSold && !next.state().equals(stock)) {
                break;
            }
            left.removeFirst();
            last = Math.min(next.last(), groupLast);
            if (last < next.last()) {
                left.addFirst(new ItemStateRun(last + 1, next.last(), next.state()));
            }
            bits |= isSold ? bits(last - next.first() + 1) << (next.first() - first.first()) : 0;
        }
        return new StoredItemRun(ref, new ItemStateRun(first.first(), last, stock), bits, sold.region());
    }

    /** @param count below {@value #GROUP_ITEMS} */
    private static long bits(int count) {
        return (1L << count) - 1;
    }
}
