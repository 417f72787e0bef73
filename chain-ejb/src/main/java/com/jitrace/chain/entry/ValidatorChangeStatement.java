package com.jitrace.chain.entry;

import java.util.List;
import java.util.Optional;

/**
 * Adds or removes one validator; takes effect with the second block after this one.
 *
 * @param add C2SP verification key of the new validator
 * @param remove name of the old validator; exactly one of add and remove is present
 * @param seq number of changes so far, including this one: 1, 2, …
 */
public record ValidatorChangeStatement(
        List<OperatorApproval> approvals, Optional<String> add, Optional<String> remove, long seq)
        implements GovernanceStatement {
    static final String TYPE = "validators";

    public ValidatorChangeStatement {
        approvals = OperatorApproval.sorted(approvals);
        add.ifPresent(ValueFormatChecks::name);
        remove.ifPresent(ValueFormatChecks::name);
        ValueFormatChecks.between("seq", seq, 1, ChainLimits.NUMBER_MAX);
        if (add.isPresent() == remove.isPresent()) {
            throw MalformedStatementException.form("exactly one of add, remove");
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return GovernanceStatement.under(approvals)
                .withText("add", add)
                .withText("remove", remove)
                .with("seq", seq);
    }

    @Override
    public ValidatorChangeStatement withApprovals(List<OperatorApproval> more) {
        return new ValidatorChangeStatement(more, add, remove, seq);
    }

    static ValidatorChangeStatement read(JsonFieldReader f) {
        return new ValidatorChangeStatement(
                OperatorApproval.read(f),
                f.optional("add", ValueFormatChecks::name),
                f.optional("remove", ValueFormatChecks::name),
                f.whole("seq", 1, ChainLimits.NUMBER_MAX));
    }
}
