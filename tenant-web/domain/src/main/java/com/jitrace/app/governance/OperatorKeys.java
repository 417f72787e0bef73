package com.jitrace.app.governance;

import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.OperatorApproval;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The operators' keys that this server keeps, each for one account. Only a demo or an installation with a single owner has any; otherwise operators
 * sign offline. The owner of a key is written beside its seed in the data folder and not in the database, so that an operator who opens a second
 * account does not get a second signature.
 */
public final class OperatorKeys {
    /** A key and the sign-in name of its account. */
    public record Kept(SecretKey key, String login) {
        @Override
        public String toString() {
            return "Kept[" + login + "]";
        }
    }

    private final String chainId;
    private final Map<String, Kept> keys;

    /**
     * @param chainId the only chain for which the keys sign
     * @param keys by the operator's name on the chain
     */
    public OperatorKeys(String chainId, Map<String, Kept> keys) {
        this.chainId = chainId;
        this.keys = new TreeMap<>(keys);
    }

    /** The sign-in names of the keys' accounts, ordered by the operators' names on the chain. */
    List<String> logins() {
        return keys.values().stream().map(Kept::login).toList();
    }

    /** The operator whose key belongs to this account. */
    Optional<String> operatorOf(String login) {
        return keys.entrySet().stream()
                .filter(entry -> entry.getValue().login().equals(login))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** The statements signed with the key of this account, in their order. */
    List<OperatorApproval> sign(String login, List<GovernanceStatement> statements) {
        String operator =
                operatorOf(login).orElseThrow(() -> new IllegalArgumentException("no key is kept for " + login));
        Kept kept = keys.get(operator);
        if (kept == null) {
            throw new IllegalStateException("the key of " + operator + " is gone");
        }
        return statements.stream()
                .map(bare -> GovernanceOperatorSet.sign(bare.withApprovals(List.of()), chainId, operator, kept.key())
                        .approvals()
                        .get(0))
                .toList();
    }

    @Override
    public String toString() {
        return "OperatorKeys" + keys.keySet();
    }
}
