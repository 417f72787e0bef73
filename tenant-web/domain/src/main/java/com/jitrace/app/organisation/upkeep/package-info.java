/**
 * Looks after the organisations that may have unfinished work or something due, and leaves all others alone.
 *
 * <p>tenancy (marks) → <b>upkeep</b> → jobs, events, mail, outbox, projection
 */
@NullMarked
package com.jitrace.app.organisation.upkeep;

import org.jspecify.annotations.NullMarked;
