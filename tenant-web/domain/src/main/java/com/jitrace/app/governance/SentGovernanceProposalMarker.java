package com.jitrace.app.governance;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Marks a proposal as sent, in one transaction with the outbox row, so that simultaneous signatures cannot send it twice. */
@Entity
@Table(name = "sent_proposal")
public class SentGovernanceProposalMarker {
    @Id
    private String proposalId;

    private long outboxId;

    @SuppressWarnings("NullAway.Init")
    protected SentGovernanceProposalMarker() {}

    SentGovernanceProposalMarker(String proposalId, long outboxId) {
        this.proposalId = proposalId;
        this.outboxId = outboxId;
    }

    long outboxId() {
        return outboxId;
    }
}
