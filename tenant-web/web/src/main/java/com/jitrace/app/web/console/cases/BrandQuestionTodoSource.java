package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.question.CaseQuestionAnswerService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.TreeMap;

/** Lists the brands' open questions on a partner's home page. */
@Dependent
class BrandQuestionTodoSource implements TodoSource {
    private final CaseQuestionAnswerService caseQuestionAnswerService;
    private final ConsolePageContext consolePageContext;

    @Inject
    BrandQuestionTodoSource(
            CaseQuestionAnswerService caseQuestionAnswerService, ConsolePageContext consolePageContext) {
        this.caseQuestionAnswerService = caseQuestionAnswerService;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (!who.has(Role.DISTRIBUTOR) && !who.has(Role.SUPPLIER)) {
            return List.of();
        }
        return new TreeMap<>(caseQuestionAnswerService.waiting())
                .entrySet().stream()
                        .map(brand -> new Todo(
                                consolePageContext.say("brand-question.todo", brand.getKey(), brand.getValue()),
                                "/console/questions.xhtml"))
                        .toList();
    }
}
