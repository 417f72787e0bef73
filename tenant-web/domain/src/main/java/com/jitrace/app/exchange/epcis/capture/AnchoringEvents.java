package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.Note;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.LogTree;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Sends the commitment of each capture to the chain, and ends the capture when it is certified or has to wait. */
@ApplicationScoped
class AnchoringEvents implements EpcisTask {
    private static final Duration RETRY = Duration.ofHours(1);
    private static final int ANCHORS_PER_TURN_MAX = 50;

    private record Anchor(long firstEvent, String capture, String account, long submission, boolean onItsWay) {}

    private final UnitOfWork unitOfWork;
    private final CaptureSenders senders;
    private final NoteAuthors authors;
    private final Outbox outbox;
    private final CaptureEndings endings;
    private final Session session;
    private final EpcisAnchorRepository epcisAnchorRepository;
    private final EpcisCaptureRepository.Factory epcisCaptureRepositoryFactory;

    @Inject
    AnchoringEvents(
            UnitOfWork unitOfWork,
            CaptureSenders senders,
            NoteAuthors authors,
            Outbox outbox,
            CaptureEndings endings,
            Session session,
            EpcisAnchorRepository epcisAnchorRepository,
            EpcisCaptureRepository.Factory epcisCaptureRepositoryFactory) {
        this.unitOfWork = unitOfWork;
        this.senders = senders;
        this.authors = authors;
        this.outbox = outbox;
        this.endings = endings;
        this.session = session;
        this.epcisAnchorRepository = epcisAnchorRepository;
        this.epcisCaptureRepositoryFactory = epcisCaptureRepositoryFactory;
    }

    private Sql isOpen() {
        return Sql.of("a.batch_id = ''").andIf(!authors.areAllowed(), "a.retry_at = 0");
    }

    @Override
    public Sql dueAt() {
        return Sql.of("SELECT MIN(a.retry_at) FROM epcis_anchor a WHERE ?", isOpen());
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        List<Anchor> open = unitOfWork.readDatabaseOf(
                organisation,
                () -> Sql.of(
                                "SELECT a.first_event, a.capture, a.account_id, a.outbox_id, o.state NOT IN ('FINAL', 'REFUSED') AS on_its_way FROM epcis_anchor a LEFT JOIN outbox o ON o.id = a.outbox_id WHERE ? AND a.retry_at <= ? ORDER BY a.first_event LIMIT ?",
                                isOpen(),
                                unitOfWork.now(),
                                ANCHORS_PER_TURN_MAX)
                        .list(
                                session,
                                row -> new Anchor(
                                        row.getLong("first_event"),
                                        row.getString("capture"),
                                        row.getString("account_id"),
                                        row.getLong("outbox_id"),
                                        row.getBoolean("on_its_way"))));
        Progress progress = open.isEmpty() ? Progress.IDLE : Progress.WAITS_FOR_CHAIN;
        for (Anchor anchor : open) {
            if (!anchor.onItsWay()) {
                senders.actAs(organisation, anchor.account());
                progress = advanceOne(anchor, authors.of(organisation));
            }
        }
        return progress;
    }

    private Progress advanceOne(Anchor anchor, Optional<String> author) {
        return unitOfWork.inTransaction(() -> {
            epcisAnchorRepository
                    .lockLeaves(anchor.firstEvent(), anchor.submission())
                    .forEach(leaves -> Sql.of(
                                    "UPDATE epcis_anchor SET ? WHERE first_event = ?",
                                    next(anchor, leaves, author),
                                    anchor.firstEvent())
                            .execute(session));
            return Progress.ADVANCED;
        });
    }

    /** Does the next thing for an anchor, and returns the change of its row. */
    private Sql next(Anchor anchor, String leaves, Optional<String> author) {
        if (anchor.submission() == 0 && author.isPresent()) {
            SignedIn who = unitOfWork.user();
            return Sql.of(
                    "outbox_id = ?",
                    outbox.add(
                            who.organisation(),
                            author.get(),
                            "epcis",
                            who,
                            List.of(new Note(
                                    LogTree.rootOfHashes(Hash.split(leaves)).hex()))));
        }
        Optional<Outbox.Certified> certified = outbox.certified(anchor.submission());
        epcisCaptureRepositoryFactory.of(anchor.capture()).ifPresent(rows -> {
            if (certified.isEmpty()) {
                rows.warn(
                        List.of(new EventFault(
                                0,
                                "epcis.commitment-delayed",
                                "The events are stored, and their commitment is sent later. "
                                        + (authors.areAllowed()
                                                ? "The chain did not take it; it is tried every hour."
                                                : "The operators must first set JITRACE_CHAIN_RULES to 4."))),
                        unitOfWork.now());
            }
            endings.end(rows, anchor.account());
        });
        return certified
                .map(found -> Sql.of("batch_id = ?", found.batchId()))
                .orElseGet(() -> Sql.of("outbox_id = 0, retry_at = ?", unitOfWork.now() + RETRY.toMillis()));
    }
}
