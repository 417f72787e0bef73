/**
 * Stores the bytes of an organisation's files under their hashes, for as long as they have an owner.
 *
 * <p>media, reports, cases, routes → <b>storage</b> → tenancy
 */
@NullMarked
package com.jitrace.app.organisation.storage;

import org.jspecify.annotations.NullMarked;
