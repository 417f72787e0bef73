package com.jitrace.app.channel.question;

import com.jitrace.app.channel.casework.CaseEntry;
import com.jitrace.app.channel.casework.CaseOutcome;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** Lets a partner read and answer the questions that brands sent to it. */
@ApplicationScoped
@Allowed({Role.DISTRIBUTOR, Role.SUPPLIER})
public class AnsweringBrands {
    public static final int ROWS_MAX = 20;

    private final UnitOfWork unitOfWork;
    private final Events events;

    @Inject
    AnsweringBrands(UnitOfWork unitOfWork, Events events) {
        this.unitOfWork = unitOfWork;
        this.events = events;
    }

    /** The open ones, then the answered ones, each newest first; after the first {@code offset}. */
    public List<BrandQuestion> all(int offset) {
        return unitOfWork.inOwnDatabase(session -> new CaseQuestionRepository(session)
                .where(Sql.of(
                        "alert_id = ? ORDER BY answered_at > 0, asked_at DESC, id LIMIT ? OFFSET ?",
                        CaseQuestionRepository.RECEIVED,
                        ROWS_MAX,
                        offset)));
    }

    /** The number of open questions by the brand's name. */
    public Map<String, Long> waiting() {
        return unitOfWork.inOwnDatabase(Sql.of(
                "SELECT brand_name, COUNT(*) FROM case_question WHERE alert_id = ? AND answered_at = 0 GROUP BY brand_name",
                CaseQuestionRepository.RECEIVED)::sums);
    }

    /** A question is answered once. */
    public CaseOutcome answer(String id, String words) {
        return unitOfWork.inOwnDatabase(session -> {
            CaseQuestionRepository questions = new CaseQuestionRepository(session);
            List<BrandQuestion> question =
                    questions.where(Sql.of("id = ? AND alert_id = ?", Sql.ascii(id), CaseQuestionRepository.RECEIVED));
            if (question.isEmpty()) {
                return CaseOutcome.NOT_FOUND;
            } else if (!CaseEntry.areWords(words)) {
                return CaseOutcome.WORDS;
            } else if (!questions.answer(id, words.strip(), unitOfWork.now())) {
                return CaseOutcome.ALREADY_ANSWERED;
            }
            events.publish(session, new BrandAnswered(question.getFirst().id()));
            return CaseOutcome.DONE;
        });
    }
}
