package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.despatch.DespatchQueries;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Keeps despatches that differ on the home page of both sides. */
@Dependent
class DespatchTodoSource implements TodoSource {
    private static final int SHOWN_MAX = 5;

    private final DespatchQueries despatchQueries;
    private final ConsolePageContext consolePageContext;

    @Inject
    DespatchTodoSource(DespatchQueries despatchQueries, ConsolePageContext consolePageContext) {
        this.despatchQueries = despatchQueries;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (DespatchQueries.TRADERS.stream().noneMatch(who::has)) {
            return List.of();
        }
        return despatchQueries.differing(SHOWN_MAX).stream()
                .map(one -> new Todo(
                        consolePageContext.say("despatch.to-mend", one.name()),
                        "/console/despatches.xhtml?id=" + one.id(),
                        true))
                .toList();
    }
}
