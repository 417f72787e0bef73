package com.jitrace.app.table;

import com.jitrace.app.text.Sentence;
import java.util.Arrays;

/** A file is no table, or exceeds a limit. */
public final class UnreadableTable extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Sentence why;

    public UnreadableTable(String key, Object... arguments) {
        super(key + " " + Arrays.toString(arguments));
        why = Sentence.of(key, arguments);
    }

    /** The cause, and what to do. */
    public Sentence why() {
        return why;
    }
}
