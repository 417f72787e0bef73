package com.jitrace.app.table;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** An unmodifiable list of texts that are stored in one string. A short text takes 4 bytes beside its characters here, and 50 as a string of its own. */
final class CompactStringList extends AbstractList<String> implements RandomAccess {
    private final String all;
    private final int[] ends;

    CompactStringList(List<String> texts) {
        all = String.join("", texts);
        ends = new int[texts.size()];
        int end = 0;
        for (int index = 0; index < ends.length; index++) {
            end += texts.get(index).length();
            ends[index] = end;
        }
    }

    @Override
    public String get(int index) {
        return all.substring(index == 0 ? 0 : ends[index - 1], ends[index]);
    }

    @Override
    public int size() {
        return ends.length;
    }
}
