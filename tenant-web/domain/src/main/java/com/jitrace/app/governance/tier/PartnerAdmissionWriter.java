package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.territory.TerritoryGrant;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.partner.WorkshopAdmittedEvent;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.OwnKeyChainStateRepository;
import com.jitrace.chain.entry.AdmitStatement;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Writes the entries that admit partners and authorise them, as one decision unless the authorisations must wait for the brand's own key. */
@Dependent
class PartnerAdmissionWriter {
    /** With an admission for each, they stay within the limits of a batch. */
    private static final int AUTHORISATIONS_PER_DECISION_MAX = 400;

    private static final int AUTHORISATION_BYTES_PER_DECISION_MAX = ChainLimits.BATCH_BYTES_MAX / 2;

    private final UnitOfWork unitOfWork;
    private final CommitmentFactory commitmentFactory;
    private final Outbox outbox;
    private final EventPublisher eventPublisher;
    private final SecurityLog log;
    private final CommitmentOpeningRepository commitmentOpeningRepository;
    private final OwnKeyChainStateRepository ownKeyChainStateRepository;

    @Inject
    PartnerAdmissionWriter(
            UnitOfWork unitOfWork,
            CommitmentFactory commitmentFactory,
            Outbox outbox,
            EventPublisher eventPublisher,
            SecurityLog log,
            CommitmentOpeningRepository commitmentOpeningRepository,
            OwnKeyChainStateRepository ownKeyChainStateRepository) {
        this.unitOfWork = unitOfWork;
        this.commitmentFactory = commitmentFactory;
        this.outbox = outbox;
        this.eventPublisher = eventPublisher;
        this.log = log;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
        this.ownKeyChainStateRepository = ownKeyChainStateRepository;
    }

    /** In a transaction on the patron's database. Returns the rows of its outbox that have the authorisations. */
    List<Long> write(PartnerAdmitter patron, PartnerDirectoryChange change, Map<PartyId, PartnerFirstKey> keys) {
        Map<PartyId, AdmitStatement> admissions = admissions(patron, change.added(), keys);
        boolean held = ownKeyChainStateRepository.at(unitOfWork.now()).pub().isPresent();
        List<Long> submissions = new ArrayList<>();
        for (List<AuthoriseStatement> some : decisions(change.grants())) {
            List<Statement> statements = new ArrayList<>();
            some.forEach(one ->
                    Optional.ofNullable(admissions.get(new PartyId(one.to()))).ifPresent(statements::add));
            if (held && !statements.isEmpty()) {
                add(patron, statements);
                statements.clear();
            }
            statements.addAll(some);
            submissions.add(add(patron, statements));
        }
        announce(change.added());
        return submissions;
    }

    private long add(PartnerAdmitter patron, List<Statement> statements) {
        SignedInUser who = unitOfWork.user();
        return outbox.add(
                who.organisation(), patron.party().id(), statements.getFirst().type(), who, statements);
    }

    private Map<PartyId, AdmitStatement> admissions(
            PartnerAdmitter patron, List<NewPartner> added, Map<PartyId, PartnerFirstKey> keys) {
        Map<PartyId, AdmitStatement> admissions = new HashMap<>();
        List<CommitmentOpening> names = new ArrayList<>();
        for (NewPartner partner : added) {
            CommitmentOpening name = commitmentFactory.commitTo(partner.named());
            PartnerFirstKey key = Objects.requireNonNull(keys.get(partner.party()));
            names.add(name);
            admissions.put(
                    partner.party(),
                    new AdmitStatement(
                            partner.party().value(),
                            name.commitment(),
                            key.id(),
                            key.publicKey(),
                            patron.right().map(CertifiedAuthorisation::id)));
        }
        commitmentOpeningRepository.insertMissing(names);
        return admissions;
    }

    private static List<List<AuthoriseStatement>> decisions(List<TerritoryGrant> grants) {
        List<List<AuthoriseStatement>> decisions = new ArrayList<>();
        int bytes = 0;
        for (TerritoryGrant grant : grants) {
            int more = grant.authorisation().body().canonical().length;
            if (decisions.isEmpty()
                    || decisions.getLast().size() == AUTHORISATIONS_PER_DECISION_MAX
                    || bytes + more > AUTHORISATION_BYTES_PER_DECISION_MAX) {
                decisions.add(new ArrayList<>());
                bytes = 0;
            }
            decisions.getLast().add(grant.authorisation());
            bytes += more;
        }
        return decisions;
    }

    /** A file gets one entry of the security log, which thousands would make unreadable. */
    private void announce(List<NewPartner> added) {
        added.stream()
                .filter(partner -> partner.preset() == AuthorisationPreset.WORKSHOP)
                .forEach(workshop -> eventPublisher.publish(
                        new WorkshopAdmittedEvent(workshop.party().value())));
        if (!added.isEmpty()) {
            String more = added.size() > 1 ? " + " + (added.size() - 1) : "";
            log.recordInTransaction(
                    unitOfWork.user(),
                    SecurityEvent.Kind.PARTNER_ADMITTED,
                    added.getFirst().entry().name() + more);
        }
    }
}
