package com.jitrace.app.organisation.link;

import java.time.Duration;

/** What a link is for, where it leads, and how long and how often it works. The names are stored. */
public enum SecretLinkPurpose {
    INVITATION("/console/join.xhtml#", Duration.ofDays(7), 1),
    PASSWORD("/console/password.xhtml#", Duration.ofDays(1), 1),
    MAIL_ADDRESS("/console/mail.xhtml?confirm=address#", Duration.ofDays(3), 1),
    /** The application is deleted much earlier. */
    APPLICATION("/console/application.xhtml#", Duration.ofDays(3650)),
    /** Its secret can stay in the path, because it opens nothing without the session or API key of one of two people. */
    CODE_DOWNLOAD("/api/v1/exports/links/", Duration.ofMinutes(30), 1),
    DRIVER("/m/#drive/", Duration.ofDays(30)),
    /** Its uses are limited, because each may put files into the manufacturer's storage. */
    SUPPLIER_UPLOAD("/supplier-sheet/#", Duration.ofDays(180), 50),
    CLAIM_ANSWER("/supplier-claim/#", Duration.ofDays(365), 1),
    /** Has no page of its own: its holder enters it on a passport's page. */
    PASSPORT_KEY("", Duration.ofDays(3650)),
    /** Its page is below the address of the reported code. */
    PROBLEM_REPORT("/status#", Duration.ofDays(3650));

    private final String beforeSecret;
    private final long termMillis;
    private final int usesMax;

    SecretLinkPurpose(String beforeSecret, Duration term) {
        this(beforeSecret, term, Integer.MAX_VALUE);
    }

    SecretLinkPurpose(String beforeSecret, Duration term, int usesMax) {
        this.beforeSecret = beforeSecret;
        this.termMillis = term.toMillis();
        this.usesMax = usesMax;
    }

    /** The link without the site's name. Browsers send what follows {@code #} in no request line and no referrer. */
    public String address(String secret) {
        return beforeSecret + secret;
    }

    /** How long a new link works at most. */
    public Duration term() {
        return Duration.ofMillis(termMillis);
    }

    public int usesMax() {
        return usesMax;
    }

    /** A link may have been used or withdrawn after the backup, so a restore ends it, unless that cannot bring an access back. */
    boolean endsWithRestore() {
        return switch (this) {
            case INVITATION, PASSWORD, MAIL_ADDRESS, CODE_DOWNLOAD, DRIVER, SUPPLIER_UPLOAD, CLAIM_ANSWER -> true;
            // nobody can withdraw it or make another, and the consumer needs it to erase the report
            case PROBLEM_REPORT -> false;
            // the same, and its handler ends it once the brand has an account
            case APPLICATION -> false;
            // the restore suspends its grant like an API key, until an administrator confirms it
            case PASSPORT_KEY -> false;
        };
    }
}
