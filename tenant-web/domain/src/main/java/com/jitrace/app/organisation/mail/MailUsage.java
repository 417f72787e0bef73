package com.jitrace.app.organisation.mail;

/**
 * What one lane of one organisation has sent in the last day.
 *
 * @param lastTurn the number of its latest attempt among those of the whole installation, or 0
 */
record MailUsage(String senderId, MailLane lane, long letters, long lastTurn) {}
