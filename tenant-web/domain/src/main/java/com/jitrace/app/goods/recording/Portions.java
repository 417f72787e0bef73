package com.jitrace.app.goods.recording;

import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.entry.Statement;
import java.util.ArrayList;
import java.util.List;

/** Divides the statements of one party into portions that fit into one batch each; statements that are added together stay together. */
final class Portions {
    private static final int STATEMENTS_MAX = 500;

    private final List<List<Statement>> all = new ArrayList<>();
    private long touches;

    void add(List<Statement> together) {
        long more = together.stream().mapToLong(Statement::touches).sum();
        int end = all.size() - 1;
        if (end < 0
                || all.get(end).size() + together.size() > STATEMENTS_MAX
                || touches + more > Limits.ENTRY_ITEMS_MAX) {
            all.add(new ArrayList<>(together));
            touches = more;
        } else {
            all.get(end).addAll(together);
            touches += more;
        }
    }

    List<List<Statement>> all() {
        return all;
    }
}
