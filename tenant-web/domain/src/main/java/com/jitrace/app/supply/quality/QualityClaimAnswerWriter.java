package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.media.MediaFileCopier;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Stores an answer in the manufacturer's database. The caller has checked that its user may answer this claim. Call it outside transactions. */
@ApplicationScoped
class QualityClaimAnswerWriter {
    /** @param supplier its name */
    record Author(String supplier, String name, QualityClaimView.Via via) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final MediaFileCopier mediaFileCopier;
    private final EventPublisher eventPublisher;
    private final SecretLinkService secretLinkService;
    private final QualityClaimRepository qualityClaimRepository;
    private final ComplaintRepository complaintRepository;

    @Inject
    QualityClaimAnswerWriter(
            UnitOfWork unitOfWork,
            Databases databases,
            MediaFileCopier mediaFileCopier,
            EventPublisher eventPublisher,
            SecretLinkService secretLinkService,
            QualityClaimRepository qualityClaimRepository,
            ComplaintRepository complaintRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.mediaFileCopier = mediaFileCopier;
        this.eventPublisher = eventPublisher;
        this.secretLinkService = secretLinkService;
        this.qualityClaimRepository = qualityClaimRepository;
        this.complaintRepository = complaintRepository;
    }

    /** @param stillAllowed asked once the claim is locked */
    QualityClaimAnswer.Outcome write(
            OrganisationId manufacturer,
            String id,
            QualityClaimAnswer answer,
            Author author,
            BooleanSupplier stillAllowed) {
        Optional<QualityClaimAnswer.Outcome> fault = answer.fault();
        if (fault.isPresent()) {
            return fault.get();
        }
        List<String> hashes =
                answer.file().map(QualityNoticeFile.Upload::hash).stream().toList();
        if (mediaFileCopier
                .handOver(unitOfWork.user().organisation(), manufacturer, hashes)
                .isPresent()) {
            return QualityClaimAnswer.Outcome.FILE;
        }
        return databases.inTransaction(
                manufacturer,
                () -> qualityClaimRepository
                        .lockOpen(id)
                        .filter(claim -> claim.isAnswerable() && stillAllowed.getAsBoolean())
                        .map(claim -> write(id, claim, answer, author))
                        .orElse(QualityClaimAnswer.Outcome.NOT_OPEN));
    }

    private QualityClaimAnswer.Outcome write(String id, QualityClaim claim, QualityClaimAnswer answer, Author author) {
        claim.answer(answer, author.name(), author.via(), Instant.ofEpochMilli(unitOfWork.now()));
        // a corrected entry keeps its file, but a supplier does not answer with what the manufacturer entered
        if (answer.file().isPresent() || author.via() != QualityClaimView.Via.ENTERED) {
            complaintRepository.removeFilesOfAnswer(claim.getNoticeId(), id);
        }
        answer.file()
                .ifPresent(file -> complaintRepository.add(new QualityNoticeFile(
                        claim.getNoticeId(), id, file.hash(), file.name(), false, author.name(), unitOfWork.now())));
        secretLinkService.end(SecretLinkPurpose.CLAIM_ANSWER, id);
        eventPublisher.publish(new ClaimAnsweredEvent(
                id,
                claim.getNoticeId(),
                author.supplier(),
                answer.accepted(),
                claim.getSentBy(),
                claim.getCorrections()));
        return QualityClaimAnswer.Outcome.ANSWERED;
    }
}
