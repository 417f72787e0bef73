package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFilter;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.casefacts.CaseFactReader;
import com.jitrace.app.channel.casefacts.DecidedCaseRepository;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Closes alerts with a decision, and marks codes. Both are entered in the security log. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CaseDecisionService {
    public static final int AT_ONCE_MAX = 500;

    private final UnitOfWork unitOfWork;
    private final SecurityLog log;
    private final EventPublisher eventPublisher;
    private final CodeCheckHistoryViewService codeCheckHistoryViewService;
    private final AlertRepository alertRepository;
    private final CaseTimelineRepository caseTimelineRepository;
    private final CheckHistoryRepository checkHistoryRepository;
    private final CaseFactReader caseFactReader;
    private final DecidedCaseRepository decidedCaseRepository;

    @Inject
    CaseDecisionService(
            UnitOfWork unitOfWork,
            SecurityLog log,
            EventPublisher eventPublisher,
            CodeCheckHistoryViewService codeCheckHistoryViewService,
            AlertRepository alertRepository,
            CaseTimelineRepository caseTimelineRepository,
            CheckHistoryRepository checkHistoryRepository,
            CaseFactReader caseFactReader,
            DecidedCaseRepository decidedCaseRepository) {
        this.unitOfWork = unitOfWork;
        this.log = log;
        this.eventPublisher = eventPublisher;
        this.codeCheckHistoryViewService = codeCheckHistoryViewService;
        this.alertRepository = alertRepository;
        this.caseTimelineRepository = caseTimelineRepository;
        this.checkHistoryRepository = checkHistoryRepository;
        this.caseFactReader = caseFactReader;
        this.decidedCaseRepository = decidedCaseRepository;
    }

    /** Of two people who decide at once, the second gets {@link CaseStepResult#ALREADY_DECIDED}. */
    public CaseStepResult decide(long id, CaseDecision decision, String words) {
        return unitOfWork.inTransaction(() -> {
            Optional<Alert> alert = alertRepository.lock(id);
            if (alert.isEmpty()) {
                return CaseStepResult.NOT_FOUND;
            } else if (!alert.get().isOpen()) {
                return CaseStepResult.ALREADY_DECIDED;
            } else if (!CaseDecision.of(alert.get()).contains(decision)) {
                return CaseStepResult.WRONG_DECISION;
            } else if (!CaseTimelineEntry.areWords(words)) {
                return CaseStepResult.WORDS;
            }
            close(id, decision, words);
            AlertFinding.Goods goods = alert.get().finding().goods();
            decision.mark(alert.get())
                    .ifPresent(
                            mark -> mark(new ItemNumberRange(goods.ref(), goods.index(), goods.index()), mark, words));
            return CaseStepResult.DONE;
        });
    }

    /** Gives the first {@value #AT_ONCE_MAX} of these alerts one decision, each by itself, and counts the outcomes. */
    public Map<CaseStepResult, Long> decideAll(List<Long> ids, CaseDecision decision, String words) {
        return ids.stream()
                .distinct()
                .limit(AT_ONCE_MAX)
                .collect(Collectors.groupingBy(id -> decide(id, decision, words), Collectors.counting()));
    }

    /** The same for the alerts of a list as it was shown at this time, in milliseconds since 1970. */
    public Map<CaseStepResult, Long> decideAll(AlertFilter filter, long shownAt, CaseDecision decision, String words) {
        return decideAll(
                unitOfWork.inTransaction(
                        () -> alertRepository.matching(filter, unitOfWork.user().accountId(), shownAt, AT_ONCE_MAX)),
                decision,
                words);
    }

    /**
     * Sets, changes or lifts the mark of one of the brand's codes. A mark decides the code's open alerts about its checks.
     *
     * @param named as for {@link CodeCheckHistoryViewService#find}
     */
    public CaseStepResult mark(String named, CodeCopyMark mark, String words) {
        Optional<CodeCheckHistoryViewService.CodeChecks> code = codeCheckHistoryViewService.find(named);
        if (code.isEmpty()) {
            return CaseStepResult.NOT_FOUND;
        } else if (!CaseTimelineEntry.areWords(words)) {
            return CaseStepResult.WORDS;
        } else if (mark == CodeCopyMark.NONE && code.get().history().mark() == CodeCopyMark.NONE) {
            // lifting a mark also resets the score, which must not happen unasked
            return CaseStepResult.DONE;
        }
        return unitOfWork.inTransaction(() -> {
            mark(code.get().item(), mark, words);
            return CaseStepResult.DONE;
        });
    }

    private void mark(ItemNumberRange item, CodeCopyMark mark, String words) {
        if (mark != CodeCopyMark.NONE) {
            alertRepository
                    .lockOpenOfItem(item.ref(), item.first())
                    .forEach(id -> close(id, CaseDecision.valueOf(mark.name()), words));
        }
        checkHistoryRepository.mark(item.ref(), item.first(), mark, unitOfWork.now());
        log.recordInTransaction(
                unitOfWork.user(),
                SecurityEvent.Kind.CODE_MARKED,
                item.ref() + "/" + item.first() + " " + mark + ": " + words.strip());
    }

    private void close(long id, CaseDecision decision, String words) {
        long now = unitOfWork.now();
        alertRepository.decide(id, decision.name(), now);
        if (decision == CaseDecision.CONFIRMED || decision == CaseDecision.COPIED) {
            alertRepository.namePartner(id);
        }
        Alert decided = alertRepository.find(id).orElseThrow();
        decidedCaseRepository.insert(decided, caseFactReader.items(decided, now), caseFactReader.checks(decided, now));
        caseTimelineRepository.add(
                id,
                new CaseTimelineEntry(
                        AlertCaseActionKind.DECIDED, unitOfWork.user().displayName(), decision.name(), words, now));
        eventPublisher.publish(new CaseDecidedEvent(id, decision.name()));
        log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.CASE_DECIDED, id + " " + decision);
    }
}
