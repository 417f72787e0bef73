package com.jitrace.chain.entry;

import java.util.List;

/**
 * The operators allow a brand to issue this many codes.
 *
 * @param until last moment of its validity, milliseconds UTC
 */
public record CodeLicenceStatement(
        List<OperatorApproval> approvals, String licence, String brand, long granted, long until)
        implements GovernanceStatement {
    static final String TYPE = "licence";

    public CodeLicenceStatement {
        approvals = OperatorApproval.sorted(approvals);
        ValueFormatChecks.id(licence);
        ValueFormatChecks.id(brand);
        ValueFormatChecks.between("granted", granted, 1, ChainLimits.NUMBER_MAX);
        ValueFormatChecks.between("until", until, 0, ChainLimits.NUMBER_MAX);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return GovernanceStatement.under(approvals)
                .with("brand", brand)
                .with("granted", granted)
                .with("licence", licence)
                .with("until", until);
    }

    @Override
    public CodeLicenceStatement withApprovals(List<OperatorApproval> more) {
        return new CodeLicenceStatement(more, licence, brand, granted, until);
    }

    static CodeLicenceStatement read(JsonFieldReader f) {
        return new CodeLicenceStatement(
                OperatorApproval.read(f),
                f.id("licence"),
                f.id("brand"),
                f.whole("granted", 1, ChainLimits.NUMBER_MAX),
                f.time("until"));
    }
}
