package com.jitrace.app.organisation.signon;

/** The provider did not vouch for a person. */
public final class IdentityProviderException extends Exception {
    /** Each has the text {@code provider.<reason>}. */
    public enum Reason {
        NOT_ALLOWED,
        SILENT,
        UNREADABLE,
        REFUSED,
        NO_REFRESH,
        NO_ACCESS,
        NO_GROUPS,
        TOO_MANY_GROUPS,
        CLIENT,
        UNCONFIRMED,
        TOO_OFTEN,
        START_AGAIN,
        NONE
    }

    private static final long serialVersionUID = 1L;
    private static final int DETAIL_CHARACTERS_MAX = 300;

    private final Reason reason;

    IdentityProviderException(Reason reason) {
        super(reason.name());
        this.reason = reason;
    }

    /** @param detail may be a stranger's words; one short line of them goes to the log */
    IdentityProviderException(Reason reason, String detail) {
        super(reason + ": "
                + detail.substring(0, Math.min(detail.length(), DETAIL_CHARACTERS_MAX))
                        .replaceAll("\\p{Cc}+", " "));
        this.reason = reason;
    }

    IdentityProviderException(Reason reason, Exception cause) {
        super(reason + ": " + cause.getMessage(), cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** The message without the reason. */
    String detail() {
        return String.valueOf(getMessage()).replaceFirst("^\\w+(: )?", "");
    }
}
