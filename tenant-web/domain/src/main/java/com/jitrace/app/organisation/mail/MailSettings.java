package com.jitrace.app.organisation.mail;

import java.util.Optional;

/**
 * How mail leaves.
 *
 * @param site the public address for links, without a trailing slash
 * @param from the sender's address
 * @param transport empty when this installation sends no mail
 */
public record MailSettings(String site, String from, Optional<MailTransport> transport, MailRate rate) {}
