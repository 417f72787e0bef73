/**
 * Stores what entries on the chain name only by a hash: documents, and the openings of commitments.
 *
 * <p>use case → <b>document</b> → hash in a statement → outbox
 */
@NullMarked
package com.jitrace.app.sync.document;

import org.jspecify.annotations.NullMarked;
