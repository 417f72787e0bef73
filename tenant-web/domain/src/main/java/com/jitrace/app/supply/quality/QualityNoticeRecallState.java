package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.approval.ApprovalRequest;
import java.util.Set;

/** What became of the requests for a recall that were made from a notice. */
public enum QualityNoticeRecallState {
    NONE,
    WAITING,
    APPROVED,
    DECLINED;

    static QualityNoticeRecallState of(Set<ApprovalRequest.State> requests) {
        if (requests.contains(ApprovalRequest.State.WAITING)) {
            return WAITING;
        }
        if (requests.contains(ApprovalRequest.State.APPROVED)) {
            return APPROVED;
        }
        return requests.isEmpty() ? NONE : DECLINED;
    }

    public boolean canBeAsked() {
        return this == NONE || this == DECLINED;
    }
}
