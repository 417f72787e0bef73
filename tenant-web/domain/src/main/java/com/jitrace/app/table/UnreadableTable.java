package com.jitrace.app.table;

/** A file is no table, exceeds a limit, or cannot be imported with these options. */
public final class UnreadableTable extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient FieldFault fault;

    public UnreadableTable(String key, Object... arguments) {
        this(FieldFault.of("", key, arguments));
    }

    public UnreadableTable(FieldFault fault) {
        super(fault.code() + " " + fault.why().arguments());
        this.fault = fault;
    }

    /** The cause, and what to do. */
    public FieldFault fault() {
        return fault;
    }
}
