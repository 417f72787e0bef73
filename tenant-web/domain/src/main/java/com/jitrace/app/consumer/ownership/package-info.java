/** Carries what owners sign on their phones to the chain, and keeps their invitations, proof links and cases; holds no owner's key.
 *
 * <p>verification → <b>ownership</b> → outbox
 */
@NullMarked
package com.jitrace.app.consumer.ownership;

import org.jspecify.annotations.NullMarked;
