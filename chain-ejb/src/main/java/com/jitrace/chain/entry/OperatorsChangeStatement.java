package com.jitrace.chain.entry;

import java.util.ArrayList;
import java.util.List;

/**
 * Replaces the operators and their threshold, from the next entry on. The operators in force must approve it.
 *
 * @param operators sorted by name
 * @param seq number of changes so far, including this one: 1, 2, …
 */
public record OperatorsChangeStatement(
        List<OperatorApproval> approvals, List<Operator> operators, long seq, int threshold)
        implements GovernanceStatement {
    static final String TYPE = "operators";
    private static final int OPERATORS_MAX = 100;

    /** @param key raw Ed25519 public key, base64 */
    public record Operator(String name, String key) {
        public Operator {
            ValueFormatChecks.name(name);
            ValueFormatChecks.pub(key);
        }
    }

    public OperatorsChangeStatement {
        approvals = OperatorApproval.sorted(approvals);
        ValueFormatChecks.ascending(
                "operators", operators.stream().map(Operator::name).toList());
        operators = List.copyOf(operators);
        ValueFormatChecks.between("operators", operators.size(), 1, OPERATORS_MAX);
        ValueFormatChecks.between("seq", seq, 1, ChainLimits.NUMBER_MAX);
        ValueFormatChecks.between("threshold", threshold, 1, operators.size());
        if (operators.stream().map(Operator::key).distinct().count() != operators.size()) {
            throw MalformedStatementException.form("two operators with one key");
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    /** The list as the state stores it. */
    public Json list() {
        return new Json.Array(operators.stream()
                .<Json>map(o -> CanonicalJson.EMPTY.with("key", o.key).with("name", o.name))
                .toList());
    }

    @Override
    public CanonicalJson body() {
        return GovernanceStatement.under(approvals)
                .with("operators", list())
                .with("seq", seq)
                .with("threshold", threshold);
    }

    @Override
    public OperatorsChangeStatement withApprovals(List<OperatorApproval> more) {
        return new OperatorsChangeStatement(more, operators, seq, threshold);
    }

    static OperatorsChangeStatement read(JsonFieldReader f) {
        List<Operator> operators = new ArrayList<>();
        for (CanonicalJson object : f.objects("operators")) {
            JsonFieldReader inner = new JsonFieldReader(object);
            operators.add(new Operator(
                    inner.text("name", ValueFormatChecks::name), inner.text("key", ValueFormatChecks::pub)));
            inner.end();
        }
        return new OperatorsChangeStatement(
                OperatorApproval.read(f), operators, f.whole("seq", 1, ChainLimits.NUMBER_MAX), (int)
                        f.whole("threshold", 1, OPERATORS_MAX));
    }
}
