package com.jitrace.app.channel.casework;

/** The kinds of steps in a case. The REST API uses the names; the key of the text is {@code case.step.<name>}. */
public enum AlertCaseActionKind {
    ASSIGNED,
    UNASSIGNED,
    NOTE,
    PHOTO,
    REPORT,
    ASKED,
    ANSWERED,
    DECIDED
}
