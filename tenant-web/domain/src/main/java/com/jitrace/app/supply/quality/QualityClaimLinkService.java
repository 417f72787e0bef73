package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.purchasing.BrandLinkUserContext;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.InputStream;
import java.util.Optional;

/**
 * Gives out and opens the links with which a supplier answers one claim without an account. A link ends with the answer, with the closing of the
 * notice, and with the right of the person who made it.
 */
@ApplicationScoped
public class QualityClaimLinkService {
    public static final String PATH = "/supplier-claim/";
    public static final int NAME_CHARACTERS_MAX = 120;

    /** What the holder of a link may know; the claim's partner is the supplier. */
    public record OpenLink(SecretLink link, String customer, QualityClaimView claim) {}

    /** A file as the supplier's browser sends it. */
    public record SentFile(String name, InputStream content) {}

    private final UnitOfWork unitOfWork;
    private final BrandLinkUserContext brandLinkUserContext;
    private final SecretLinkService secretLinkService;
    private final QualityClaimLinkHandler qualityClaimLinkHandler;
    private final QualityClaimRepository qualityClaimRepository;
    private final QualityClaimAnswerWriter qualityClaimAnswerWriter;
    private final PartFileService partFileService;

    @Inject
    QualityClaimLinkService(
            UnitOfWork unitOfWork,
            BrandLinkUserContext brandLinkUserContext,
            SecretLinkService secretLinkService,
            QualityClaimLinkHandler qualityClaimLinkHandler,
            QualityClaimRepository qualityClaimRepository,
            QualityClaimAnswerWriter qualityClaimAnswerWriter,
            PartFileService partFileService) {
        this.unitOfWork = unitOfWork;
        this.brandLinkUserContext = brandLinkUserContext;
        this.secretLinkService = secretLinkService;
        this.qualityClaimLinkHandler = qualityClaimLinkHandler;
        this.qualityClaimRepository = qualityClaimRepository;
        this.qualityClaimAnswerWriter = qualityClaimAnswerWriter;
        this.partFileService = partFileService;
    }

    /** Ends the claim's earlier link. Empty unless the claim awaits its answer. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Optional<SecretLinkService.IssuedLink> create(String notice, String id) {
        NewSecretLink wanted = brandLinkUserContext.newLink(SecretLinkPurpose.CLAIM_ANSWER, id);
        return unitOfWork.inTransaction(() -> qualityClaimRepository
                .lockOpen(id)
                .filter(claim -> claim.getNoticeId().equals(notice) && claim.awaitsAnswer())
                .map(claim -> secretLinkService.replace(wanted)));
    }

    /** Empty for a link that is unknown or has ended. Otherwise the rest of this request works for the link's manufacturer. */
    public Optional<OpenLink> open(String token) {
        return brandLinkUserContext.open(token, qualityClaimLinkHandler);
    }

    /** @param link opened in this request, here and below */
    @Allowed(Role.BRAND_USER)
    public Optional<PartFileService.Shown> findFile(OpenLink link, String hash) {
        return link.claim().hasFile(hash) ? partFileService.find(hash) : Optional.empty();
    }

    /** Returns why nothing was stored. The file is read last, so that a link cannot fill the manufacturer's storage with refused answers. */
    @Allowed(Role.BRAND_USER)
    public Optional<LocalisableMessage> answer(
            OpenLink link, String name, QualityClaimAnswer answer, Optional<SentFile> file) {
        if (name.isBlank() || name.length() > NAME_CHARACTERS_MAX) {
            return refusal(QualityClaimAnswer.Outcome.NAME);
        } else if (file.isEmpty() || answer.fault().isPresent()) {
            return write(link, name, answer);
        }
        return switch (partFileService.take(file.get().content())) {
            case MediaUploadService.Taken taken ->
                write(
                        link,
                        name,
                        answer.withFile(new QualityNoticeFile.Upload(
                                taken.hash(), file.get().name())));
            case MediaUploadService.NotTaken why ->
                Optional.of(LocalisableMessage.of(why.reason(), why.megabytesMax()));
        };
    }

    private Optional<LocalisableMessage> write(OpenLink link, String name, QualityClaimAnswer answer) {
        return refusal(qualityClaimAnswerWriter.write(
                unitOfWork.user().organisation(),
                link.claim().id(),
                answer,
                new QualityClaimAnswerWriter.Author(link.claim().partner(), name.strip(), QualityClaimView.Via.LINK),
                () -> secretLinkService.use(link.link())));
    }

    private static Optional<LocalisableMessage> refusal(QualityClaimAnswer.Outcome outcome) {
        return outcome == QualityClaimAnswer.Outcome.ANSWERED
                ? Optional.empty()
                : Optional.of(LocalisableMessage.of("quality.answer." + outcome));
    }
}
