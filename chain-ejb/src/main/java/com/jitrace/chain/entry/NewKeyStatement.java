package com.jitrace.chain.entry;

import java.util.List;

/**
 * A further key for a party. A brand's new key becomes active 72 hours after its block; until then the brand's present keys can veto it.
 *
 * @param pub raw Ed25519 public key, base64
 */
public record NewKeyStatement(List<OperatorApproval> approvals, String party, String key, String pub)
        implements GovernanceStatement {
    static final String TYPE = "key";

    public NewKeyStatement {
        approvals = OperatorApproval.sorted(approvals);
        ValueFormatChecks.id(party);
        ValueFormatChecks.id(key);
        ValueFormatChecks.pub(pub);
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
                .with("pub", pub);
    }

    @Override
    public NewKeyStatement withApprovals(List<OperatorApproval> more) {
        return new NewKeyStatement(more, party, key, pub);
    }

    static NewKeyStatement read(JsonFieldReader f) {
        return new NewKeyStatement(
                OperatorApproval.read(f), f.id("party"), f.id("key"), f.text("pub", ValueFormatChecks::pub));
    }
}
