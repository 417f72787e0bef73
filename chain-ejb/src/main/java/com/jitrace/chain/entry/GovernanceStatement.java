package com.jitrace.chain.entry;

import java.util.List;

/** A statement that the operators must approve: its body carries the signatures of at least k of them. Any registered party may submit it. */
public sealed interface GovernanceStatement extends Statement
        permits NewPartyStatement,
                PartyChangeStatement,
                NewKeyStatement,
                KeyRevocationStatement,
                CodeLicenceStatement,
                OperatorsChangeStatement,
                ValidatorChangeStatement {
    List<OperatorApproval> approvals();

    /** The same statement with these signatures instead of its own. */
    GovernanceStatement withApprovals(List<OperatorApproval> approvals);

    /**
     * What the operators sign: the body without the approvals, with the chain's id and the type, so that a signature is void on another chain and
     * for another type.
     */
    default CanonicalJson approved(String chainId) {
        return body().without("approvals").with("chain", chainId).with("t", type());
    }

    static CanonicalJson under(List<OperatorApproval> approvals) {
        return CanonicalJson.EMPTY.with(
                "approvals",
                new Json.Array(
                        approvals.stream().<Json>map(OperatorApproval::json).toList()));
    }
}
