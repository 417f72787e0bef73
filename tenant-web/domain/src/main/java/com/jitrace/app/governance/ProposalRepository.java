package com.jitrace.app.governance;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The operators' proposals, their signatures, and which of them were sent to the chain. */
@Dependent
class ProposalRepository {

    private final Session session;

    @Inject
    ProposalRepository(Session session) {
        this.session = session;
    }

    int countSignatures(String proposal) {
        return session.createQuery(
                        "select count(s) from ProposalSignature s where s.id.proposalId = :proposal", Long.class)
                .setParameter("proposal", proposal)
                .getSingleResult()
                .intValue();
    }

    boolean hasOperatorProposal(OrganisationId home, List<GovernanceProposal.State> states) {
        long found = session.createQuery(
                        "select count(p) from GovernanceProposal p where p.kind = :kind and p.homeId = :home and p.state in (:states)",
                        Long.class)
                .setParameter("kind", GovernanceProposal.Kind.OPERATOR)
                .setParameter("home", home.value())
                .setParameterList("states", states)
                .getSingleResult();
        return found > 0;
    }

    Map<String, List<String>> signaturesByOperator(String id) {
        return session
                .createQuery("from ProposalSignature s where s.id.proposalId = :id", ProposalSignature.class)
                .setParameter("id", id)
                .list()
                .stream()
                .collect(Collectors.toMap(
                        ProposalSignature::operator, ProposalSignature::signatures, (a, b) -> a, TreeMap::new));
    }

    List<ProposalSignature> signatures(GovernanceProposal proposal) {
        return session.createQuery("from ProposalSignature s where s.id.proposalId = :id", ProposalSignature.class)
                .setParameter("id", proposal.id())
                .list();
    }

    Optional<GovernanceProposal> lock(String id) {
        return RowLocks.lock(session, GovernanceProposal.class, id);
    }

    List<GovernanceProposal> newest(int offset, int rowsMax) {
        return session.createQuery(
                        "from GovernanceProposal p order by p.createdAt desc, p.id", GovernanceProposal.class)
                .setFirstResult(offset)
                .setMaxResults(rowsMax)
                .list();
    }

    List<GovernanceProposal> abandonedBrands(long expiredBefore) {
        return session.createQuery(
                        "from GovernanceProposal p where p.kind = :kind and p.state in :unsigned and p.expiresAt < :before",
                        GovernanceProposal.class)
                .setParameter("kind", GovernanceProposal.Kind.BRAND)
                .setParameterList(
                        "unsigned",
                        List.of(
                                GovernanceProposal.State.OPEN,
                                GovernanceProposal.State.DECLINED,
                                GovernanceProposal.State.EXPIRED))
                .setParameter("before", expiredBefore)
                .list();
    }

    Optional<GovernanceProposal> find(String id) {
        return Optional.ofNullable(session.find(GovernanceProposal.class, id));
    }

    void insert(GovernanceProposal proposal) {
        session.persist(proposal);
    }

    Optional<SentGovernanceProposalMarker> findSentProposal(String id) {
        return Optional.ofNullable(session.find(SentGovernanceProposalMarker.class, id));
    }

    void insert(SentGovernanceProposalMarker sentProposal) {
        session.persist(sentProposal);
    }

    void flush() {
        session.flush();
    }

    void insert(ProposalSignature proposalSignature) {
        session.persist(proposalSignature);
    }

    List<GovernanceProposal> open(long now) {
        return session.createQuery(
                        "from GovernanceProposal p where p.state = :open and p.expiresAt >= :now order by p.createdAt, p.id",
                        GovernanceProposal.class)
                .setParameter("open", GovernanceProposal.State.OPEN)
                .setParameter("now", now)
                .list();
    }
}
