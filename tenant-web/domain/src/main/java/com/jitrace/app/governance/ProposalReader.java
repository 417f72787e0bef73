package com.jitrace.app.governance;

import com.jitrace.app.sync.outbox.StatementCodec;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads a proposal with its signatures in the caller's transaction, beside the operators and the threshold of the chain. */
@ApplicationScoped
class ProposalReader {
    private final ChainGateway chain;
    private final ProposalRepository proposalRepository;

    @Inject
    ProposalReader(ChainGateway chain, ProposalRepository proposalRepository) {
        this.chain = chain;
        this.proposalRepository = proposalRepository;
    }

    ProposalService.View view(GovernanceProposal found) {
        return new ProposalService.View(
                found.id(),
                found.kind(),
                found.about(),
                found.state(),
                List.copyOf(proposalRepository.signaturesByOperator(found.id()).keySet()),
                chain.genesis().operatorThreshold(),
                found.outboxId(),
                found.createdAt(),
                found.expiresAt());
    }

    SignedProposalStatements ballot(GovernanceProposal proposal) {
        return new SignedProposalStatements(
                chain.genesis().asOperators(),
                chain.genesis().chainId(),
                proposal.statements(),
                proposalRepository.signaturesByOperator(proposal.id()));
    }

    String toSign(GovernanceProposal proposal) {
        return CanonicalJson.parse(
                        StatementCodec.write(List.copyOf(proposal.statements())).getBytes(StandardCharsets.UTF_8))
                .with("chain", chain.genesis().chainId())
                .toString();
    }

    List<String> operators() {
        return chain.genesis().asOperators().keys().keySet().stream().sorted().toList();
    }
}
