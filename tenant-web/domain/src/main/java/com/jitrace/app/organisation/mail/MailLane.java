package com.jitrace.app.organisation.mail;

/** How urgent a letter is, the most urgent first. The names are stored. */
public enum MailLane {
    /** Invitations, password links and the like. They leave before all other letters of all organisations. */
    ACCOUNT,
    /** Other letters that concern one person. */
    NOTIFICATION,
    /** Warnings that go to many owners at once. */
    RECALL,
    NEWS
}
