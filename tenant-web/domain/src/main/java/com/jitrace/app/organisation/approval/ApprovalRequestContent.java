package com.jitrace.app.organisation.approval;

import com.jitrace.chain.entry.CanonicalJson;

/**
 * The content of a request.
 *
 * @param kind of the {@link ApprovalHandler} that executes it, for example "codes.export"
 * @param subject what it is about, up to 120 characters
 * @param content everything that the execution needs
 */
public record ApprovalRequestContent(String kind, String subject, CanonicalJson content) {
    static final int SUBJECT_CHARACTERS_MAX = 120;

    public ApprovalRequestContent {
        if (!kind.matches("[a-z.-]{1,40}")) {
            throw new IllegalArgumentException("not a kind of request: " + kind);
        }
        if (subject.isBlank() || subject.length() > SUBJECT_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a subject has 1 to 120 characters, not: " + subject);
        }
    }
}
