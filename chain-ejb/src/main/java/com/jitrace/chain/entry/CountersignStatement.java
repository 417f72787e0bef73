package com.jitrace.chain.entry;

import java.util.List;
import java.util.Optional;

/**
 * The signature of a brand's own key over all other entries of the batch, of which it is the last. Since rules 5.
 *
 * @param notAfter the last time of a block that may hold it
 */
public record CountersignStatement(String brand, long notAfter, String signature) implements PartyMasterDataStatement {
    static final String TYPE = "countersign";

    public CountersignStatement {
        ValueFormatChecks.id(brand);
        ValueFormatChecks.between("notAfter", notAfter, 0, ChainLimits.NUMBER_MAX);
        ValueFormatChecks.sig(signature);
    }

    /** The party that must countersign this statement if it has an own key. */
    public static Optional<String> neededFrom(String author, Statement statement) {
        if (statement instanceof OwnKeyChangeStatement change) {
            return change.lost() ? Optional.empty() : Optional.of(change.brand());
        }
        return statement instanceof IssueCodesStatement || statement instanceof AuthoriseStatement
                ? Optional.of(author)
                : Optional.empty();
    }

    /** What the key signs after the tag {@code countersign}. */
    public static byte[] signed(String chain, String brand, List<Statement> statements, long notAfter) {
        List<Json> entries = statements.stream()
                .<Json>map(one -> CanonicalJson.EMPTY.with("body", one.body()).with("t", one.type()))
                .toList();
        return CanonicalJson.EMPTY
                .with("brand", brand)
                .with("chain", chain)
                .with("entries", new Json.Array(entries))
                .with("notAfter", notAfter)
                .canonical();
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY
                .with("brand", brand)
                .with("notAfter", notAfter)
                .with("sig", signature);
    }

    static CountersignStatement read(JsonFieldReader f) {
        return new CountersignStatement(f.id("brand"), f.time("notAfter"), f.text("sig", ValueFormatChecks::sig));
    }
}
