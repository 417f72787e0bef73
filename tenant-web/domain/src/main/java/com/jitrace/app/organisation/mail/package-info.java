/**
 * Keeps letters in a queue and hands them to the mail server.
 *
 * <p>account, notification, governance → <b>mail</b> → SMTP
 */
@NullMarked
package com.jitrace.app.organisation.mail;

import org.jspecify.annotations.NullMarked;
