/** Executes sensitive requests only after a second person's approval, in the same transaction as the decision.
 *
 * <p>a use case makes a request → <b>approval</b> → the use case executes it, or not
 *
 * <p><strong>Approvals</strong> make an action wait for a second person; only {@code SoleApprovalService} takes an own
 * request. The request stores all inputs, and the use case runs in the approver's transaction. If it cannot be
 * executed, the request stays open.
 */
@NullMarked
package com.jitrace.app.organisation.approval;

import org.jspecify.annotations.NullMarked;
