package com.jitrace.chain.entry;

import java.util.List;

/**
 * The operators end a key; no later entry may use it.
 *
 * @param since from when on the key counts as stolen, milliseconds UTC; entries after it are shown as disputed
 */
public record KeyRevocationStatement(List<OperatorApproval> approvals, String party, String key, long since)
        implements GovernanceStatement {
    static final String TYPE = "key-revoke";

    public KeyRevocationStatement {
        approvals = OperatorApproval.sorted(approvals);
        ValueFormatChecks.id(party);
        ValueFormatChecks.id(key);
        ValueFormatChecks.between("since", since, 0, ChainLimits.NUMBER_MAX);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return GovernanceStatement.under(approvals)
                .with("key", key)
                .with("party", party)
                .with("since", since);
    }

    @Override
    public KeyRevocationStatement withApprovals(List<OperatorApproval> more) {
        return new KeyRevocationStatement(more, party, key, since);
    }

    static KeyRevocationStatement read(JsonFieldReader f) {
        return new KeyRevocationStatement(OperatorApproval.read(f), f.id("party"), f.id("key"), f.time("since"));
    }
}
