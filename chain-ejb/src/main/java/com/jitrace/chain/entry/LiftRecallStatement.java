package com.jitrace.chain.entry;

import java.util.Optional;

/** The brand ends its recall of the same scope. */
public record LiftRecallStatement(RecallScope scope, Optional<String> reason, Optional<String> doc)
        implements RecallOrLiftStatement {
    static final String TYPE = "lift";

    public LiftRecallStatement {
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

    static LiftRecallStatement read(JsonFieldReader f) {
        return new LiftRecallStatement(
                RecallScope.read(f),
                f.optional("reason", ValueFormatChecks::code),
                f.optional("doc", ValueFormatChecks::hash));
    }
}
