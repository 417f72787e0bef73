package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.question.QuestionAnswerService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.TreeMap;

/** Lists the brands' open questions on a partner's home page. */
@Dependent
class BrandQuestionTodoSource implements TodoSource {
    private final QuestionAnswerService questionAnswerService;
    private final Shell shell;

    @Inject
    BrandQuestionTodoSource(QuestionAnswerService questionAnswerService, Shell shell) {
        this.questionAnswerService = questionAnswerService;
        this.shell = shell;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (!who.has(Role.DISTRIBUTOR) && !who.has(Role.SUPPLIER)) {
            return List.of();
        }
        return new TreeMap<>(questionAnswerService.waiting())
                .entrySet().stream()
                        .map(brand -> new Todo(
                                shell.say("brand-question.todo", brand.getKey(), brand.getValue()),
                                "/console/questions.xhtml"))
                        .toList();
    }
}
