package com.jitrace.app.extension.ruleset;

/**
 * A published version of the brand's pack file, without its content.
 *
 * @param commitment what its note commits to; "" for a version that changes only fields
 * @param leafIndex of the newest note up to this version; it judges the steps after that
 * @param author an account, or "" for the fields that an upgrade has taken over
 */
public record RuleSetVersion(
        int number,
        VersionState state,
        String commitment,
        long outboxId,
        long leafIndex,
        String author,
        long changedAt) {
    public enum VersionState {
        /** Its note is not final yet. */
        PENDING,
        APPLIED,
        REFUSED
    }
}
