package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.RestoreDataGap;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.recall.LostRecallRestorer;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.AuthorisationQueries;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.RecallOrLiftStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the entries of a newer chain and of the access file for an organisation, and records lost recalls and revocations again, because their loss does harm. */
@ApplicationScoped
class LostEntryRecorder {
    private final Outbox outbox;
    private final LostRecallRestorer lostRecallRestorer;
    private final PartnershipRepository partnershipRepository;
    private final RestoreRepository restoreRepository;
    private final AuthorisationQueries authorisationQueries;

    @Inject
    LostEntryRecorder(
            Outbox outbox,
            LostRecallRestorer lostRecallRestorer,
            PartnershipRepository partnershipRepository,
            RestoreRepository restoreRepository,
            AuthorisationQueries authorisationQueries) {
        this.authorisationQueries = authorisationQueries;
        this.outbox = outbox;
        this.lostRecallRestorer = lostRecallRestorer;
        this.partnershipRepository = partnershipRepository;
        this.restoreRepository = restoreRepository;
    }

    /** @param owners the organisation of each party whose entries this one may see */
    void takeIn(OrganisationId organisation, PendingRestore restore, Map<PartyId, String> owners, RestoreDataGap gap) {
        Set<EntryLostInRestore> ofNewerChain = Set.copyOf(restore.entries());
        List<EntryLostInRestore> entries = Stream.concat(
                        restore.entries().stream(),
                        restore.repeated().stream().filter(entry -> !ofNewerChain.contains(entry)))
                .filter(entry -> owners.containsKey(entry.author()))
                .toList();
        List<List<Object>> rows = new ArrayList<>();
        for (EntryLostInRestore entry : entries) {
            List<EntryLostInRestore> later = entries.subList(rows.size() + 1, entries.size());
            boolean onChain = restore.adopted().isPresent() && ofNewerChain.contains(entry);
            long submission = entry.statement()
                    .filter(any -> !onChain)
                    .filter(any -> organisation.value().equals(owners.get(entry.author())))
                    .flatMap(lost -> toRepeat(lost, later))
                    .map(again -> outbox.addAgain(organisation, entry.author(), again))
                    .orElse(0L);
            rows.add(List.of(
                    restore.restoredAt(),
                    entry.time(),
                    entry.type(),
                    entry.count(),
                    entry.statement()
                            .map(lost -> subject(lost))
                            .orElseGet(() -> partnershipRepository.partnerName(
                                    entry.author().value())),
                    entry.statement()
                            .map(lost -> lost instanceof RevokeAuthorisationStatement revoke ? revoke.auth() : "")
                            .orElse(""),
                    submission,
                    onChain && !entry.lacksDataIn(gap)));
        }
        restoreRepository.insertLostRecords(rows);
    }

    private Optional<Statement> toRepeat(Statement lost, List<EntryLostInRestore> later) {
        if (lost instanceof RecallStatement recall && later.stream().noneMatch(entry -> entry.lifts(recall))) {
            return Optional.of(lostRecallRestorer.withText(recall));
        }
        return Optional.of(lost).filter(RevokeAuthorisationStatement.class::isInstance);
    }

    private String subject(Statement lost) {
        return switch (lost) {
            case RecallOrLiftStatement recalling -> lostRecallRestorer.subject(recalling.scope());
            case RevokeAuthorisationStatement revoke ->
                authorisationQueries
                        .holderOf(revoke.auth())
                        .map(partnershipRepository::partnerName)
                        .orElse("");
            case IssueCodesStatement issue ->
                issue.batch() + " · " + lostRecallRestorer.subject(new RecallScope.OfProduct(issue.product()));
            case CancelStatement cancel ->
                lostRecallRestorer.subject(new RecallScope.OfItems(((EventGoods.Loose) cancel.goods()).items()));
            case OwnerSignedStatement word -> word.item().toString();
            default -> "";
        };
    }
}
