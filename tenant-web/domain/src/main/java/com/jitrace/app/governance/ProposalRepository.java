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

    boolean hasOperatorProposal(OrganisationId home, List<Proposal.State> states) {
        long found = session.createQuery(
                        "select count(p) from Proposal p where p.kind = :kind and p.homeId = :home and p.state in (:states)",
                        Long.class)
                .setParameter("kind", Proposal.Kind.OPERATOR)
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

    List<ProposalSignature> signatures(Proposal proposal) {
        return session.createQuery("from ProposalSignature s where s.id.proposalId = :id", ProposalSignature.class)
                .setParameter("id", proposal.id())
                .list();
    }

    Optional<Proposal> lock(String id) {
        return RowLocks.lock(session, Proposal.class, id);
    }

    List<Proposal> newest(int rowsMax) {
        return session.createQuery("from Proposal p order by p.createdAt desc, p.id", Proposal.class)
                .setMaxResults(rowsMax)
                .list();
    }

    List<Proposal> abandonedBrands(long expiredBefore) {
        return session.createQuery(
                        "from Proposal p where p.kind = :kind and p.state in :unsigned and p.expiresAt < :before",
                        Proposal.class)
                .setParameter("kind", Proposal.Kind.BRAND)
                .setParameterList(
                        "unsigned", List.of(Proposal.State.OPEN, Proposal.State.DECLINED, Proposal.State.EXPIRED))
                .setParameter("before", expiredBefore)
                .list();
    }

    Optional<Proposal> find(String id) {
        return Optional.ofNullable(session.find(Proposal.class, id));
    }

    void insert(Proposal proposal) {
        session.persist(proposal);
    }

    Optional<SentProposal> findSentProposal(String id) {
        return Optional.ofNullable(session.find(SentProposal.class, id));
    }

    void insert(SentProposal sentProposal) {
        session.persist(sentProposal);
    }

    void flush() {
        session.flush();
    }

    void insert(ProposalSignature proposalSignature) {
        session.persist(proposalSignature);
    }

    List<Proposal> open(long now) {
        return session.createQuery(
                        "from Proposal p where p.state = :open and p.expiresAt >= :now order by p.createdAt, p.id",
                        Proposal.class)
                .setParameter("open", Proposal.State.OPEN)
                .setParameter("now", now)
                .list();
    }
}
