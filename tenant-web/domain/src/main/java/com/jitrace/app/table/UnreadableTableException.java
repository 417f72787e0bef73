package com.jitrace.app.table;

/** A file is no table, exceeds a limit, or cannot be imported with these options. */
public final class UnreadableTableException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient FieldFault fault;

    public UnreadableTableException(String key, Object... arguments) {
        this(FieldFault.of("", key, arguments));
    }

    public UnreadableTableException(FieldFault fault) {
        super(fault.code() + " " + fault.why().arguments());
        this.fault = fault;
    }

    /** The cause, and what to do. */
    public FieldFault fault() {
        return fault;
    }
}
