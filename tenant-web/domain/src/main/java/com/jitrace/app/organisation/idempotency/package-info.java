/** Stores the answers to requests with an idempotency key, so that a repeated request changes nothing and gets the same answer.
 *
 * <p>request with a key → security → <b>idempotency</b> → the organisation's database
 *
 * <h2>Repeated requests</h2>
 *
 * <p>An {@code Idempotency-Key} lets a client repeat a POST safely. The request runs under a {@code DeferredCommit}, which
 * keeps its last writing transaction open until the resource returns, and then stores the key and the response in it.
 * Nothing is reserved in advance, so a crash leaves nothing to clean up.
 *
 * <p>If such a request starts another transaction after a write, the key is committed with that write and the response
 * only later. So make the write the last step of a use case, and leave follow-up work to a subscriber.
 *
 * <p>A sale's key is not looked up first: the table refuses a used one. Only a sale that fails or is refused reads its
 * key, and a repeated one then gets the first answer.
 */
@NullMarked
package com.jitrace.app.organisation.idempotency;

import org.jspecify.annotations.NullMarked;
