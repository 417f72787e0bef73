package com.jitrace.app.organisation.event;

/**
 * A fact, as a public record in the package that owns it. Its components are stored as JSON and programs read them, so they may be added to but not
 * renamed.
 */
public interface DomainEvent {
    /** Types that begin like this concern single people, and are not listed for programs. */
    String PRIVATE = "private.";

    /** Like "job.ended": ASCII, at most 60 characters. */
    String type();

    /** Tells this fact from others of its type; a second event with the same key is dropped. ASCII, at most 120 characters. */
    String key();
}
