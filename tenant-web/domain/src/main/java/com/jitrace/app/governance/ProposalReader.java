package com.jitrace.app.governance;

import com.jitrace.app.sync.outbox.StatementText;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads a proposal with its signatures in the caller's transaction, beside the operators and the threshold of the chain. */
@ApplicationScoped
class ProposalReader {
    private final ChainGateway chain;

    @Inject
    ProposalReader(ChainGateway chain) {
        this.chain = chain;
    }

    Proposals.View view(Session session, Proposal found) {
        return new Proposals.View(
                found.id(),
                found.kind(),
                found.about(),
                found.state(),
                List.copyOf(signatures(session, found.id()).keySet()),
                chain.genesis().operatorThreshold(),
                found.outboxId(),
                found.createdAt(),
                found.expiresAt());
    }

    ProposalSignatures ballot(Session session, Proposal proposal) {
        return new ProposalSignatures(
                chain.genesis().asOperators(),
                chain.genesis().chainId(),
                proposal.statements(),
                signatures(session, proposal.id()));
    }

    private static Map<String, List<String>> signatures(Session session, String id) {
        return session
                .createQuery("from ProposalSignature s where s.id.proposalId = :id", ProposalSignature.class)
                .setParameter("id", id)
                .list()
                .stream()
                .collect(Collectors.toMap(
                        ProposalSignature::operator, ProposalSignature::signatures, (a, b) -> a, TreeMap::new));
    }

    String toSign(Proposal proposal) {
        return CanonicalJson.parse(
                        StatementText.write(List.copyOf(proposal.statements())).getBytes(StandardCharsets.UTF_8))
                .with("chain", chain.genesis().chainId())
                .toString();
    }

    List<String> operators() {
        return chain.genesis().asOperators().keys().keySet().stream().sorted().toList();
    }
}
