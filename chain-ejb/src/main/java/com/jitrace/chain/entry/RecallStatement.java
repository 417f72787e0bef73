package com.jitrace.chain.entry;

import java.util.Optional;

/** The brand warns about items, a lot, a batch or a product. */
public record RecallStatement(RecallScope scope, Optional<String> reason, Optional<String> doc)
        implements RecallOrLiftStatement {
    static final String TYPE = "recall";

    public RecallStatement {
        reason.ifPresent(ValueFormatChecks::code);
        doc.ifPresent(ValueFormatChecks::hash);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return RecallScope.write(scope).withText("reason", reason).withText("doc", doc);
    }

    static RecallStatement read(JsonFieldReader f) {
        return new RecallStatement(
                RecallScope.read(f),
                f.optional("reason", ValueFormatChecks::code),
                f.optional("doc", ValueFormatChecks::hash));
    }
}
