package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the brand concludes about an alert; the key of the text is {@code alert.decision.<name>}. */
public enum CaseDecision {
    COPIED,
    SHOWN_IN_PUBLIC,
    CONFIRMED,
    EXPLAINED,
    NOT_FOLLOWED_UP;

    /** Those that fit an alert. */
    public static List<CaseDecision> of(Alert alert) {
        return isAboutCode(alert)
                ? List.of(COPIED, SHOWN_IN_PUBLIC, EXPLAINED, NOT_FOLLOWED_UP)
                : List.of(CONFIRMED, EXPLAINED, NOT_FOLLOWED_UP);
    }

    /** The mark that this decision on an alert gives to its code. */
    public Optional<CodeCopyMark> mark(Alert alert) {
        return switch (this) {
            case COPIED -> Optional.of(CodeCopyMark.COPIED);
            case SHOWN_IN_PUBLIC -> Optional.of(CodeCopyMark.SHOWN_IN_PUBLIC);
            case EXPLAINED -> isAboutCode(alert) ? Optional.of(CodeCopyMark.EXPLAINED) : Optional.empty();
            case CONFIRMED, NOT_FOLLOWED_UP -> Optional.empty();
        };
    }

    private static boolean isAboutCode(Alert alert) {
        return alert.finding().goods().isOneItem()
                && Set.of(
                                AlertKind.COPY,
                                AlertKind.TAG,
                                AlertKind.CHECKS_AFTER_SALE,
                                AlertKind.REFILL,
                                AlertKind.FAR_REGISTRATION,
                                AlertKind.FAR_CHECK_REGISTRATION,
                                AlertKind.UNRELEASED_REGISTRATION)
                        .contains(alert.finding().kind());
    }
}
