package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.RestoreGap;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.recall.LostRecalls;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.Cancel;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Issue;
import com.jitrace.chain.entry.OwnersWord;
import com.jitrace.chain.entry.Recall;
import com.jitrace.chain.entry.Recalling;
import com.jitrace.chain.entry.Revoke;
import com.jitrace.chain.entry.Scope;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Lists a newer chain's entries for an organisation, and records lost recalls and revocations again, because their loss does harm. */
@ApplicationScoped
class TakingInLostEntries {
    private final Outbox outbox;
    private final LostRecalls recalls;

    @Inject
    TakingInLostEntries(Outbox outbox, LostRecalls recalls) {
        this.outbox = outbox;
        this.recalls = recalls;
    }

    /** @param owners the organisation of each party whose entries this one may see */
    void takeIn(
            Session session,
            OrganisationId organisation,
            PendingRestore restore,
            Map<String, String> owners,
            RestoreGap gap) {
        List<LostEntry> entries = restore.entries().stream()
                .filter(entry -> owners.containsKey(entry.author()))
                .toList();
        List<List<Object>> rows = new ArrayList<>();
        for (LostEntry entry : entries) {
            List<LostEntry> later = entries.subList(rows.size() + 1, entries.size());
            long submission = entry.statement()
                    .filter(any -> restore.adopted().isEmpty())
                    .filter(any -> organisation.value().equals(owners.get(entry.author())))
                    .flatMap(lost -> toRepeat(session, lost, later))
                    .map(again -> outbox.addAgain(session, organisation, entry.author(), again))
                    .orElse(0L);
            rows.add(List.of(
                    restore.restoredAt(),
                    entry.time(),
                    entry.type(),
                    entry.count(),
                    entry.statement()
                            .map(lost -> subject(session, lost))
                            .orElseGet(() -> partnerName(session, entry.author())),
                    entry.statement()
                            .map(lost -> lost instanceof Revoke revoke ? revoke.auth() : "")
                            .orElse(""),
                    submission,
                    restore.adopted().isPresent() && !entry.lacksDataIn(gap)));
        }
        Sql.insert(
                session,
                "INSERT INTO lost_record (restored_at, recorded_at, type, entries, subject, authorisation, outbox_id, kept)",
                rows,
                "");
    }

    private Optional<Statement> toRepeat(Session session, Statement lost, List<LostEntry> later) {
        if (lost instanceof Recall recall && later.stream().noneMatch(entry -> entry.lifts(recall))) {
            return Optional.of(recalls.withText(session, recall));
        }
        return Optional.of(lost).filter(Revoke.class::isInstance);
    }

    private String subject(Session session, Statement lost) {
        return switch (lost) {
            case Recalling recalling -> recalls.subject(session, recalling.scope());
            case Revoke revoke ->
                partnerName(session, Sql.of("(SELECT to_party FROM rm_authorisation WHERE id = ?)", revoke.auth()));
            case Issue issue -> issue.batch() + " · " + recalls.subject(session, new Scope.OfProduct(issue.product()));
            case Cancel cancel -> recalls.subject(session, new Scope.OfItems(((Goods.Loose) cancel.goods()).items()));
            case OwnersWord word -> word.item().toString();
            default -> "";
        };
    }

    /** "" for the organisation itself. */
    private static String partnerName(Session session, Object party) {
        return String.join(
                "", Sql.of("SELECT name FROM partner WHERE party_id = ?", party).texts(session));
    }
}
