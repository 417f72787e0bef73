package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Sends a manufacturer's quality notice to the suppliers that made the goods. Both sides read the same row, so they see the same state. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class QualityClaimService {
    public static final int ANSWER_DAYS_MAX = 365;
    public static final int USUAL_ANSWER_DAYS = 7;

    /** The result. */
    public enum Outcome {
        SENT,
        DAYS,
        NOT_OPEN,
        NO_SUPPLIER
    }

    /** Where a notice stands with one supplier. */
    public record Standing(String supplier, QualityClaimView.State state) {}

    private final UnitOfWork unitOfWork;
    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final QualityClaimRepository qualityClaimRepository;
    private final QualityNoticeRepository qualityNoticeRepository;
    private final QualityClaimShareFinder qualityClaimShareFinder;
    private final QualityClaimAnswerWriter qualityClaimAnswerWriter;
    private final OrganisationDirectory organisationDirectory;
    private final AccountService accountService;

    @Inject
    QualityClaimService(
            UnitOfWork unitOfWork,
            EventPublisher eventPublisher,
            Clock clock,
            QualityClaimRepository qualityClaimRepository,
            QualityNoticeRepository qualityNoticeRepository,
            QualityClaimShareFinder qualityClaimShareFinder,
            QualityClaimAnswerWriter qualityClaimAnswerWriter,
            OrganisationDirectory organisationDirectory,
            AccountService accountService) {
        this.accountService = accountService;
        this.organisationDirectory = organisationDirectory;
        this.qualityClaimAnswerWriter = qualityClaimAnswerWriter;
        this.qualityClaimShareFinder = qualityClaimShareFinder;
        this.unitOfWork = unitOfWork;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.qualityClaimRepository = qualityClaimRepository;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    /** Sends an own, open notice to each supplier that does not have it yet. */
    public Outcome send(String notice, int answerDays) {
        if (answerDays < 1 || answerDays > ANSWER_DAYS_MAX) {
            return Outcome.DAYS;
        }
        LocalDate due = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(answerDays);
        return unitOfWork.inTransaction(() -> qualityNoticeRepository
                .handled(notice)
                .filter(QualityClaimService::isSendable)
                .map(found -> keep(found, due))
                .orElse(Outcome.NOT_OPEN));
    }

    private static boolean isSendable(QualityNotice notice) {
        return notice.isOpen() && notice.fromParty().isEmpty();
    }

    private Outcome keep(QualityNotice notice, LocalDate due) {
        Map<PartyId, QualityClaimShareFinder.Share> shares = unclaimed(notice);
        shares.forEach((party, share) -> {
            String id = unitOfWork.newId();
            qualityClaimRepository.add(new QualityClaim(
                    id, notice.id(), party, share, due, unitOfWork.user().accountId(), clock.instant()));
            eventPublisher.publish(new QualityClaimSentEvent(id, notice.id(), party.value(), due.toString()));
        });
        return shares.isEmpty() ? Outcome.NO_SUPPLIER : Outcome.SENT;
    }

    private Map<PartyId, QualityClaimShareFinder.Share> unclaimed(QualityNotice notice) {
        Map<PartyId, QualityClaimShareFinder.Share> shares =
                qualityClaimShareFinder.find(qualityNoticeRepository.pieces(notice));
        qualityClaimRepository.ofNotice(notice.id()).forEach(claim -> shares.remove(claim.party()));
        return shares;
    }

    /** Whether {@link #send} would reach a supplier. */
    public boolean canSend(String notice) {
        return unitOfWork.readOnly(() -> qualityNoticeRepository
                .find(notice)
                .filter(found -> isSendable(found) && !unclaimed(found).isEmpty())
                .isPresent());
    }

    /** False for a supplier that has no account, and so learns of its claim only from the manufacturer's people. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public boolean isNotified(QualityClaimView claim) {
        return organisationDirectory
                .partyById(claim.party())
                .filter(party -> !accountService
                        .having(party.organisation(), Set.of(Role.SUPPLIER, Role.BRAND_ADMIN, Role.DISTRIBUTOR))
                        .isEmpty())
                .isPresent();
    }

    public boolean areAllNotified(String notice) {
        return of(notice).stream().allMatch(this::isNotified);
    }

    /** Stores an answer that the supplier gave outside JiTrace. It is marked as entered, and the supplier's own answer replaces it. */
    public QualityClaimAnswer.Outcome enterAnswer(String notice, String id, QualityClaimAnswer answer) {
        SignedInUser who = unitOfWork.user();
        return of(notice).stream()
                .filter(claim -> claim.id().equals(id) && claim.isAnswerable())
                .findFirst()
                .map(claim -> qualityClaimAnswerWriter.write(
                        who.organisation(),
                        id,
                        answer,
                        new QualityClaimAnswerWriter.Author(
                                claim.partner(), who.displayName(), QualityClaimView.Via.ENTERED),
                        () -> true))
                .orElse(QualityClaimAnswer.Outcome.NOT_OPEN);
    }

    /** Where a notice stands with each supplier. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<QualityClaimView> of(String notice) {
        return unitOfWork.inTransaction(() -> qualityClaimRepository.ofNotice(notice));
    }

    /** What each supplier did last, by the ids of the notices that were sent. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public Map<String, List<Standing>> standings() {
        return unitOfWork.inTransaction(qualityClaimRepository::standings).stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }
}
