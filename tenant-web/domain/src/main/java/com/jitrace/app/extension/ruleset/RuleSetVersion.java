package com.jitrace.app.extension.ruleset;

/**
 * A published version of the brand's pack file, without its content.
 *
 * @param commitment what its note commits to; "" for a version that changes only fields
 * @param changedAt in milliseconds since 1970; 0 for the fields that an upgrade has taken over
 */
public record RuleSetVersion(int number, VersionState state, String commitment, long changedAt) {

    public enum VersionState {
        /** Its note is not final yet. */
        PENDING,
        APPLIED,
        REFUSED
    }
}
