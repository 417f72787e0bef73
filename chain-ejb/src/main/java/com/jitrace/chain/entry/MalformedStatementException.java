package com.jitrace.chain.entry;

/** The bytes are not a valid statement. Carries the reason of the refusal: NON_CANONICAL, LIMIT or BAD_BATCH. */
public final class MalformedStatementException extends RuntimeException {
    private final RefusalReason reason;

    public MalformedStatementException(RefusalReason reason, String detail) {
        super(detail, null, false, false);
        this.reason = reason;
    }

    public static MalformedStatementException form(String detail) {
        return new MalformedStatementException(RefusalReason.NON_CANONICAL, detail);
    }

    public static MalformedStatementException limit(String detail) {
        return new MalformedStatementException(RefusalReason.LIMIT, detail);
    }

    public RefusalReason reason() {
        return reason;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }

    public BatchRefusal at(int entry) {
        return new BatchRefusal(reason, entry, detail());
    }
}
