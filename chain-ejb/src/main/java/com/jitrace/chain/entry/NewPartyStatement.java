package com.jitrace.chain.entry;

import java.util.List;
import java.util.Optional;

/**
 * A party joins the chain, with its first key.
 *
 * @param kind brand, partner, operator, auditor or node
 * @param name name in clear text; a brand must have one
 * @param nameCommit commitment to the name, for a party without a name in clear text
 * @param prefixes GS1 company prefixes, sorted
 * @param pub raw Ed25519 public key, base64
 */
public record NewPartyStatement(
        List<OperatorApproval> approvals,
        String party,
        String kind,
        Optional<String> name,
        Optional<String> nameCommit,
        List<String> prefixes,
        String key,
        String pub)
        implements GovernanceStatement {
    static final String TYPE = "party";

    public NewPartyStatement {
        approvals = OperatorApproval.sorted(approvals);
        ValueFormatChecks.id(party);
        ValueFormatChecks.kind(kind);
        name.ifPresent(ValueFormatChecks::name);
        nameCommit.ifPresent(ValueFormatChecks::hash);
        prefixes.forEach(ValueFormatChecks::prefix);
        prefixes = ValueFormatChecks.ascending("prefixes", prefixes);
        ValueFormatChecks.id(key);
        ValueFormatChecks.pub(pub);
        if (name.isPresent() == nameCommit.isPresent()) {
            throw MalformedStatementException.form("exactly one of name and nameCommit");
        }
        if (kind.equals("brand") && name.isEmpty()) {
            throw MalformedStatementException.form("a brand has a clear name");
        }
    }

    public static NewPartyStatement brand(String party, String name, List<String> prefixes, String key, String pub) {
        return new NewPartyStatement(
                List.of(), party, "brand", Optional.of(name), Optional.empty(), prefixes, key, pub);
    }

    public static NewPartyStatement partner(String party, String nameCommit, String key, String pub) {
        return new NewPartyStatement(
                List.of(), party, "partner", Optional.empty(), Optional.of(nameCommit), List.of(), key, pub);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        CanonicalJson body = GovernanceStatement.under(approvals)
                .with("key", key)
                .with("kind", kind)
                .withText("name", name)
                .withText("nameCommit", nameCommit)
                .with("party", party)
                .with("pub", pub);
        return prefixes.isEmpty() ? body : body.with("prefixes", prefixes);
    }

    @Override
    public NewPartyStatement withApprovals(List<OperatorApproval> more) {
        return new NewPartyStatement(more, party, kind, name, nameCommit, prefixes, key, pub);
    }

    static List<String> prefixes(JsonFieldReader f) {
        Optional<List<String>> prefixes = f.optionalTexts("prefixes", ValueFormatChecks::prefix);
        if (prefixes.isPresent() && prefixes.get().isEmpty()) {
            throw MalformedStatementException.form("prefixes is left out when there are none");
        }
        return prefixes.orElse(List.of());
    }

    static NewPartyStatement read(JsonFieldReader f) {
        return new NewPartyStatement(
                OperatorApproval.read(f),
                f.id("party"),
                f.text("kind", ValueFormatChecks::kind),
                f.optional("name", ValueFormatChecks::name),
                f.optional("nameCommit", ValueFormatChecks::hash),
                prefixes(f),
                f.id("key"),
                f.text("pub", ValueFormatChecks::pub));
    }
}
