package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.media.MediaFileCopier;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.table.SaveResult;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Gives the brand its copies of the files, and then stores the attachments with their notes. Call it outside transactions. */
@ApplicationScoped
class AttachmentWriter {
    private static final int NOTES_PER_SUBMISSION_MAX = 500;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final MediaFileCopier mediaFileCopier;
    private final OrganisationDirectory organisationDirectory;
    private final Outbox outbox;
    private final AttachmentRepository attachmentRepository;

    @Inject
    AttachmentWriter(
            UnitOfWork unitOfWork,
            Databases databases,
            MediaFileCopier mediaFileCopier,
            OrganisationDirectory organisationDirectory,
            Outbox outbox,
            AttachmentRepository attachmentRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.mediaFileCopier = mediaFileCopier;
        this.organisationDirectory = organisationDirectory;
        this.outbox = outbox;
        this.attachmentRepository = attachmentRepository;
    }

    /** Stores all new attachments of a plan, or none. The submissions are the brand's, so a partner is not told them. */
    SaveResult write(AttachmentPlan plan) {
        AttachmentTargetBrand scope = plan.scope();
        List<FileAttachment> added = plan.drafts().stream()
                .filter(AttachmentPlan.Draft::isNew)
                .map(draft -> attachment(scope, draft))
                .toList();
        Optional<String> refusal = mediaFileCopier.handOver(
                scope.party().organisation(),
                scope.brand(),
                added.stream().map(FileAttachment::file).distinct().toList());
        if (refusal.isPresent()) {
            return SaveResult.NotStored.of("file", refusal.get());
        }
        // the brand signs, so that a consumer's proof needs no partner's authorisation
        PartyId signer = organisationDirectory.brandParty(scope.brand());
        List<Long> submissions = databases.inTransaction(scope.brand(), () -> {
            List<Long> rows = new ArrayList<>();
            for (int from = 0; from < added.size(); from += NOTES_PER_SUBMISSION_MAX) {
                List<FileAttachment> some =
                        added.subList(from, Math.min(added.size(), from + NOTES_PER_SUBMISSION_MAX));
                rows.add(outbox.add(
                        scope.brand(),
                        signer,
                        "attachment",
                        unitOfWork.user(),
                        some.stream()
                                .map(one -> new DocumentCommitmentStatement(one.id()))
                                .toList()));
                attachmentRepository.add(some, rows.getLast());
            }
            return rows;
        });
        return new SaveResult.Stored(
                added.stream().map(FileAttachment::id).toList(),
                added.size(),
                0,
                scope.isOwn() ? submissions : List.of());
    }

    private FileAttachment attachment(AttachmentTargetBrand scope, AttachmentPlan.Draft draft) {
        String name = UploadedZip.withoutFolders(draft.request().name())
                .codePoints()
                .filter(c -> !Character.isISOControl(c) && Character.getType(c) != Character.SURROGATE)
                .limit(FileAttachment.NAME_CHARACTERS_MAX)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        return new FileAttachment(
                draft.kind(),
                draft.request().file(),
                name,
                draft.subject(),
                scope.party().id(),
                unitOfWork.now(),
                unitOfWork.newId(),
                unitOfWork.newId(),
                0,
                0);
    }
}
