package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.goods.media.ReencodedPhoto;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Assigns cases, and adds notes, photos and consumers' reports to them. A decided case still takes all but an assignment. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CaseworkService {
    public static final int PHOTOS_MAX = 12;
    public static final int CAPTION_CHARACTERS_MAX = 200;

    private final UnitOfWork unitOfWork;
    private final AccountService accountService;
    private final EventPublisher eventPublisher;
    private final AlertRepository alertRepository;
    private final CaseTimelineRepository caseTimelineRepository;
    private final CaseAttachmentRepository caseAttachmentRepository;

    @Inject
    CaseworkService(
            UnitOfWork unitOfWork,
            AccountService accountService,
            EventPublisher eventPublisher,
            AlertRepository alertRepository,
            CaseTimelineRepository caseTimelineRepository,
            CaseAttachmentRepository caseAttachmentRepository) {
        this.unitOfWork = unitOfWork;
        this.accountService = accountService;
        this.eventPublisher = eventPublisher;
        this.alertRepository = alertRepository;
        this.caseTimelineRepository = caseTimelineRepository;
        this.caseAttachmentRepository = caseAttachmentRepository;
    }

    /** Those to whom a case can be given, by name. */
    public List<SignedInUser> colleagues() {
        return accountService
                .having(unitOfWork.user().organisation(), Set.of(Role.BRAND_ADMIN, Role.BRAND_USER))
                .stream()
                .flatMap(account -> accountService.byId(account).stream())
                .sorted(Comparator.comparing(SignedInUser::displayName))
                .toList();
    }

    /** @param account a colleague, who is notified; or "" for nobody */
    public CaseStepResult assign(long id, String account) {
        Optional<SignedInUser> colleague = colleagues().stream()
                .filter(one -> one.accountId().equals(account))
                .findFirst();
        if (colleague.isEmpty() && !account.isEmpty()) {
            return CaseStepResult.NO_COLLEAGUE;
        }
        return unitOfWork.inTransaction(() -> caseTimelineRepository.step(id, alert -> {
            if (!alert.isOpen()) {
                return CaseStepResult.ALREADY_DECIDED;
            } else if (!alert.assignee().equals(account)) {
                alertRepository.assign(id, account, unitOfWork.now());
                if (colleague.isPresent()) {
                    caseAttachmentRepository.takeUp(id);
                }
                long entry = add(
                        id,
                        colleague.isPresent() ? AlertCaseActionKind.ASSIGNED : AlertCaseActionKind.UNASSIGNED,
                        colleague.map(SignedInUser::displayName).orElse(""),
                        "");
                if (colleague.isPresent() && !account.equals(unitOfWork.user().accountId())) {
                    eventPublisher.publish(new CaseAssignedEvent(id, account, entry));
                }
            }
            return CaseStepResult.DONE;
        }));
    }

    /** Adds a note, which no partner sees. */
    public CaseStepResult note(long id, String words) {
        if (!CaseTimelineEntry.areWords(words)) {
            return CaseStepResult.WORDS;
        }
        return unitOfWork.inTransaction(() -> caseTimelineRepository.step(id, alert -> {
            add(id, AlertCaseActionKind.NOTE, "", words);
            return CaseStepResult.DONE;
        }));
    }

    /** Keeps only the pixels of an upload. The same photo is added once. Throws {@link com.jitrace.app.limit.NoFreeSlotException} when too many come at once. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SALESPERSON})
    public CaseStepResult addPhoto(long id, byte[] upload, String caption) {
        SignedInUser who = unitOfWork.user();
        if (who.has(Role.SALESPERSON)
                && !unitOfWork.inTransaction(() -> alertRepository.isOpenVisitOf(id, who.accountId()))) {
            return CaseStepResult.NOT_FOUND;
        }
        Optional<ReencodedPhoto> photo =
                caption.length() > CAPTION_CHARACTERS_MAX ? Optional.empty() : ReencodedPhoto.of(upload);
        if (photo.isEmpty()) {
            return CaseStepResult.NOT_A_PHOTO;
        }
        byte[] jpeg = photo.get().jpeg();
        String hash = Hash.over(jpeg).hex();
        return unitOfWork.inTransaction(() -> caseTimelineRepository.step(id, alert -> {
            List<String> stored = caseAttachmentRepository.photoHashes(id);
            if (stored.contains(hash)) {
                return CaseStepResult.DONE;
            } else if (stored.size() >= PHOTOS_MAX) {
                return CaseStepResult.TOO_MANY_PHOTOS;
            }
            caseAttachmentRepository.insertPhoto(id, jpeg, unitOfWork.now());
            add(id, AlertCaseActionKind.PHOTO, hash, caption);
            return CaseStepResult.DONE;
        }));
    }

    /** @param report the id or the reference of a consumer's report */
    public CaseStepResult attach(long id, String report) {
        String named = AsciiColumn.searchValue(report.strip());
        return unitOfWork.inTransaction(() -> caseTimelineRepository.step(id, alert -> {
            List<ProblemReport> found = caseAttachmentRepository.findReports(named);
            if (found.isEmpty()) {
                return CaseStepResult.NO_REPORT;
            }
            String reportId = found.getFirst().id();
            if (!caseAttachmentRepository.hasReport(id, reportId)) {
                caseAttachmentRepository.attachReport(id, reportId);
                add(id, AlertCaseActionKind.REPORT, found.getFirst().reference(), "");
            }
            return CaseStepResult.DONE;
        }));
    }

    private long add(long id, AlertCaseActionKind step, String subject, String words) {
        return caseTimelineRepository.add(
                id, new CaseTimelineEntry(step, unitOfWork.user().displayName(), subject, words, unitOfWork.now()));
    }
}
