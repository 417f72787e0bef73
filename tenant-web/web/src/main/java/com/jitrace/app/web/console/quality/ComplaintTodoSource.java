package com.jitrace.app.web.console.quality;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.quality.ComplaintService;
import com.jitrace.app.supply.quality.OverdueComplaint;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;

/** Lists on a manufacturer's home page the notices and the suppliers' answers that are overdue. */
@Dependent
class ComplaintTodoSource implements TodoSource {
    private final ComplaintService complaintService;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;

    @Inject
    ComplaintTodoSource(ComplaintService complaintService, ConsolePageContext consolePageContext, Clock clock) {
        this.complaintService = complaintService;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        return who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER)
                ? complaintService.listOverdue(LocalDate.ofInstant(clock.instant(), consolePageContext.zone())).stream()
                        .map(this::todo)
                        .toList()
                : List.of();
    }

    private Todo todo(OverdueComplaint late) {
        return new Todo(
                consolePageContext.say(
                        late.supplier().isEmpty() ? "quality.home.overdue" : "quality.home.unanswered",
                        late.about(),
                        late.due().toString(),
                        late.supplier()),
                "/console/qualitynotice.xhtml?id=" + late.noticeId(),
                true);
    }
}
