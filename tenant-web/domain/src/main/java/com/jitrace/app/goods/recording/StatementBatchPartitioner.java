package com.jitrace.app.goods.recording;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.Statement;
import java.util.ArrayList;
import java.util.List;

/** Divides the statements of one party into portions that fit into one batch each; statements that are added together stay together. */
final class StatementBatchPartitioner {
    private static final int STATEMENTS_MAX = 500;

    /** Ranges and units; so many fit into the bytes of a batch beside the other fields. */
    private static final int NAMES_MAX = 20_000;

    private final List<List<Statement>> all = new ArrayList<>();
    private long touches;
    private int names;

    void add(List<Statement> together) {
        long more = together.stream().mapToLong(Statement::touches).sum();
        int moreNames =
                together.stream().mapToInt(StatementBatchPartitioner::names).sum();
        int end = all.size() - 1;
        if (end < 0
                || all.get(end).size() + together.size() > STATEMENTS_MAX
                || names + moreNames > NAMES_MAX
                || touches + more > ChainLimits.ENTRY_ITEMS_MAX) {
            all.add(new ArrayList<>(together));
            touches = more;
            names = moreNames;
        } else {
            all.get(end).addAll(together);
            touches += more;
            names += moreNames;
        }
    }

    private static int names(Statement statement) {
        if (statement instanceof PackingStatement packing) {
            return ItemListJoiner.ranges(packing.contents().items())
                    + packing.contents().units().size();
        }
        return statement instanceof MovementStatement movement && movement.goods() instanceof EventGoods.Loose loose
                ? ItemListJoiner.ranges(loose.items())
                : 1;
    }

    List<List<Statement>> all() {
        return all;
    }
}
