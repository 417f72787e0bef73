package com.jitrace.app.organisation.link;

import java.util.Optional;

/**
 * Knows the conditions of one purpose, and finds what its links open.
 *
 * @param <T> what a link opens
 */
public interface SecretLinkHandler<T> {
    SecretLinkPurpose purpose();

    /**
     * Empty if the link's reason has ended.
     *
     * @param link has this purpose, and is neither expired, ended, used up nor pending
     */
    Optional<T> open(SecretLink link);
}
