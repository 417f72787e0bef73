package com.jitrace.app.channel.question;

import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lets a partner read and answer the questions that brands sent to it. */
@ApplicationScoped
@Allowed({Role.DISTRIBUTOR, Role.SUPPLIER})
public class CaseQuestionAnswerService {
    public static final int ROWS_MAX = 20;

    private final UnitOfWork unitOfWork;
    private final EventPublisher eventPublisher;
    private final CaseQuestionRepository caseQuestionRepository;

    @Inject
    CaseQuestionAnswerService(
            UnitOfWork unitOfWork, EventPublisher eventPublisher, CaseQuestionRepository caseQuestionRepository) {
        this.unitOfWork = unitOfWork;
        this.eventPublisher = eventPublisher;
        this.caseQuestionRepository = caseQuestionRepository;
    }

    /** The open ones, then the answered ones, each newest first; after the first {@code offset}. */
    public List<PartnerCaseQuestion> all(int offset) {
        return unitOfWork.inTransaction(() -> caseQuestionRepository.received(ROWS_MAX, offset));
    }

    /** The number of open questions by the brand's name. */
    public Map<String, Long> waiting() {
        return unitOfWork.inTransaction(caseQuestionRepository::unansweredByBrand);
    }

    /** A question is answered once. */
    public CaseStepResult answer(String id, String words) {
        return unitOfWork.inTransaction(() -> {
            Optional<String> question = caseQuestionRepository.findReceivedId(id);
            if (question.isEmpty()) {
                return CaseStepResult.NOT_FOUND;
            } else if (!CaseTimelineEntry.areWords(words)) {
                return CaseStepResult.WORDS;
            } else if (!caseQuestionRepository
                    .lock(question.get())
                    .answer(words.strip(), Instant.ofEpochMilli(unitOfWork.now()))) {
                return CaseStepResult.ALREADY_ANSWERED;
            }
            eventPublisher.publish(new BrandQuestionAnsweredEvent(question.get()));
            return CaseStepResult.DONE;
        });
    }
}
