package com.jitrace.chain.entry;

import java.util.List;
import java.util.Optional;

/**
 * Replaces the name and the prefixes of a party. Prefixes that are not repeated here are removed.
 *
 * @param seq number of changes so far, including this one: 1, 2, …
 */
public record PartyChangeStatement(
        List<OperatorApproval> approvals,
        String party,
        long seq,
        Optional<String> name,
        Optional<String> nameCommit,
        List<String> prefixes)
        implements GovernanceStatement {
    static final String TYPE = "party-change";

    public PartyChangeStatement {
        approvals = OperatorApproval.sorted(approvals);
        ValueFormatChecks.id(party);
        ValueFormatChecks.between("seq", seq, 1, ChainLimits.NUMBER_MAX);
        name.ifPresent(ValueFormatChecks::name);
        nameCommit.ifPresent(ValueFormatChecks::hash);
        prefixes.forEach(ValueFormatChecks::prefix);
        prefixes = ValueFormatChecks.ascending("prefixes", prefixes);
        if (name.isPresent() == nameCommit.isPresent()) {
            throw MalformedStatementException.form("exactly one of name and nameCommit");
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        CanonicalJson body = GovernanceStatement.under(approvals)
                .withText("name", name)
                .withText("nameCommit", nameCommit)
                .with("party", party)
                .with("seq", seq);
        return prefixes.isEmpty() ? body : body.with("prefixes", prefixes);
    }

    @Override
    public PartyChangeStatement withApprovals(List<OperatorApproval> more) {
        return new PartyChangeStatement(more, party, seq, name, nameCommit, prefixes);
    }

    static PartyChangeStatement read(JsonFieldReader f) {
        return new PartyChangeStatement(
                OperatorApproval.read(f),
                f.id("party"),
                f.whole("seq", 1, ChainLimits.NUMBER_MAX),
                f.optional("name", ValueFormatChecks::name),
                f.optional("nameCommit", ValueFormatChecks::hash),
                NewPartyStatement.prefixes(f));
    }
}
