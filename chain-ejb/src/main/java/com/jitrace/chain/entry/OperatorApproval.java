package com.jitrace.chain.entry;

import java.util.ArrayList;
import java.util.List;

/** One operator's signature under a governance statement, over tag "val" and {@link GovernanceStatement#approved}. */
public record OperatorApproval(String operator, String sig) {
    public OperatorApproval {
        ValueFormatChecks.name(operator);
        ValueFormatChecks.sig(sig);
    }

    CanonicalJson json() {
        return CanonicalJson.EMPTY.with("operator", operator).with("sig", sig);
    }

    public byte[] signature() {
        return ValueFormatChecks.base64(sig, 64);
    }

    static List<OperatorApproval> read(JsonFieldReader fields) {
        List<OperatorApproval> approvals = new ArrayList<>();
        for (CanonicalJson object : fields.objects("approvals")) {
            JsonFieldReader inner = new JsonFieldReader(object);
            approvals.add(new OperatorApproval(
                    inner.text("operator", ValueFormatChecks::name), inner.text("sig", ValueFormatChecks::sig)));
            inner.end();
        }
        return sorted(approvals);
    }

    static List<OperatorApproval> sorted(List<OperatorApproval> approvals) {
        ValueFormatChecks.ascending(
                "approvals", approvals.stream().map(OperatorApproval::operator).toList());
        return List.copyOf(approvals);
    }
}
