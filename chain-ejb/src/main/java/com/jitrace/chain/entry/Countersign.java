package com.jitrace.chain.entry;

import java.util.List;
import java.util.Optional;

/**
 * The signature of a brand's own key over all other entries of the batch, of which it is the last. Since rules 5.
 *
 * @param notAfter the last time of a block that may hold it
 */
public record Countersign(String brand, long notAfter, String signature) implements Declaration {
    static final String TYPE = "countersign";

    public Countersign {
        Form.id(brand);
        Form.between("notAfter", notAfter, 0, Limits.NUMBER_MAX);
        Form.sig(signature);
    }

    /** The party that must countersign this statement if it has an own key. */
    public static Optional<String> neededFrom(String author, Statement statement) {
        if (statement instanceof OwnKeyChange change) {
            return change.lost() ? Optional.empty() : Optional.of(change.brand());
        }
        return statement instanceof Issue || statement instanceof Authorise ? Optional.of(author) : Optional.empty();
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

    static Countersign read(Fields f) {
        return new Countersign(f.id("brand"), f.time("notAfter"), f.text("sig", Form::sig));
    }
}
