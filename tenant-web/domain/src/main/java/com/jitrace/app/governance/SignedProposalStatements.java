package com.jitrace.app.governance;

import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.OperatorApproval;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Statements with the operators' signatures. The chain accepts them when k operators have signed every one.
 *
 * @param signatures by operator, one for each statement in their order
 */
record SignedProposalStatements(
        GovernanceOperatorSet operators,
        String chainId,
        List<GovernanceStatement> statements,
        Map<String, List<String>> signatures) {
    SignedProposalStatements {
        statements = List.copyOf(statements);
        signatures = new TreeMap<>(signatures);
        if (statements.isEmpty()) {
            throw new IllegalArgumentException("nothing to sign");
        }
    }

    /** Whether these are valid signatures of this operator, one for each statement. */
    boolean fits(String operator, List<String> offered) {
        if (!operators.keys().containsKey(operator) || offered.size() != statements.size()) {
            return false;
        }
        for (int i = 0; i < offered.size(); i++) {
            if (!isSignature(offered.get(i))
                    || !operators.signed(statements.get(i), chainId, new OperatorApproval(operator, offered.get(i)))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSignature(String text) {
        return text.matches("[A-Za-z0-9+/]{86}==");
    }

    /** The same with the signatures of another operator; throws when they are invalid. */
    SignedProposalStatements with(String operator, List<String> offered) {
        if (!fits(operator, offered)) {
            throw new IllegalArgumentException("these are not the signatures of " + operator);
        }
        Map<String, List<String>> more = new TreeMap<>(signatures);
        more.put(operator, List.copyOf(offered));
        return new SignedProposalStatements(operators, chainId, statements, more);
    }

    boolean enough() {
        return signatures.size() >= operators.threshold();
    }

    /** The statements including all signatures, for the chain. */
    List<GovernanceStatement> signed() {
        List<GovernanceStatement> signed = new ArrayList<>();
        for (int i = 0; i < statements.size(); i++) {
            List<OperatorApproval> approvals = new ArrayList<>();
            for (Map.Entry<String, List<String>> entry : signatures.entrySet()) {
                approvals.add(
                        new OperatorApproval(entry.getKey(), entry.getValue().get(i)));
            }
            signed.add(statements.get(i).withApprovals(approvals));
        }
        return signed;
    }
}
