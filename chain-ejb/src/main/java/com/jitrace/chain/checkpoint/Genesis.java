package com.jitrace.chain.checkpoint;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The first document of a chain: {@code {epoch,operatorThreshold,operators[],origin,type,validators[]}}. Its hash is the chain's id.
 *
 * @param origin first line of every checkpoint, like "chain.example.com/jitrace"
 */
public record Genesis(
        long epoch, String origin, List<Operator> operators, int operatorThreshold, ValidatorSet validatorSet) {
    /** A person or organisation whose signature counts for governance statements. */
    public record Operator(String name, PublicKey key) {}

    public Genesis {
        operators = List.copyOf(operators);
        if (origin.isBlank() || origin.contains("\n") || epoch < 0) {
            throw new IllegalArgumentException("no origin or epoch: " + origin + ", " + epoch);
        }
        new GovernanceOperatorSet(keys(operators), operatorThreshold);
    }

    private static Map<String, PublicKey> keys(List<Operator> operators) {
        return operators.stream().collect(Collectors.toMap(Operator::name, Operator::key));
    }

    public GovernanceOperatorSet asOperators() {
        return new GovernanceOperatorSet(keys(operators), operatorThreshold);
    }

    public int quorum() {
        return validatorSet.quorum();
    }

    public List<VerificationKey> validators() {
        return validatorSet.validators();
    }

    /** 64 hex digits. */
    public String chainId() {
        return Hash.tagged(DomainSeparationTag.GENESIS, canonical()).hex();
    }

    public byte[] canonical() {
        return CanonicalJson.EMPTY
                .with("epoch", epoch)
                .with("operatorThreshold", operatorThreshold)
                .with(
                        "operators",
                        new Json.Array(operators.stream()
                                .<Json>map(o -> CanonicalJson.EMPTY
                                        .with("key", o.key().base64())
                                        .with("name", o.name()))
                                .toList()))
                .with("origin", origin)
                .with("type", "genesis")
                .with("validators", validatorSet.json())
                .canonical();
    }

    /** Reads a genesis document; throws {@link MalformedStatementException} if it is none. */
    public static Genesis parse(byte[] canonical) {
        CanonicalJson object = CanonicalJson.parse(canonical);
        try {
            Genesis genesis = new Genesis(
                    object.whole("epoch"),
                    object.text("origin"),
                    object.objects(
                            "operators",
                            o -> new Operator(
                                    o.text("name"),
                                    PublicKey.ofBase64(o.text("key"))
                                            .orElseThrow(() -> MalformedStatementException.form("no operator key")))),
                    (int) object.whole("operatorThreshold"),
                    ValidatorSet.of(object.get("validators").orElse(Json.whole(0))));
            if (!java.util.Arrays.equals(genesis.canonical(), canonical)) {
                throw MalformedStatementException.form("a genesis with other fields");
            }
            return genesis;
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw MalformedStatementException.form("no genesis: " + e.getMessage());
        }
    }
}
