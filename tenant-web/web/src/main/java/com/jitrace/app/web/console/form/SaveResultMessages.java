package com.jitrace.app.web.console.form;

import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows what became of a form. */
@RequestScoped
public class SaveResultMessages {
    private static final int FAULTS_SHOWN_MAX = 20;

    private final ConsolePageContext consolePageContext;

    @Inject
    SaveResultMessages(ConsolePageContext consolePageContext) {
        this.consolePageContext = consolePageContext;
    }

    /** Goes to the page with a message, or stays and shows the faults. */
    public @Nullable String tell(String page, String key, SaveResult outcome) {
        return switch (outcome) {
            case SaveResult.Stored stored -> consolePageContext.go(page, key, stored.added(), stored.changed());
            case SaveResult.NotStored not -> refuse(not.faults());
        };
    }

    /** The same for a change that returns only its faults. */
    public @Nullable String tell(String page, String key, List<FieldFault> faults) {
        return faults.isEmpty() ? consolePageContext.go(page, key) : refuse(faults);
    }

    public @Nullable String refuse(List<FieldFault> faults) {
        faults.stream()
                .limit(FAULTS_SHOWN_MAX)
                .forEach(fault -> consolePageContext.refuseAt(
                        fault.line() == 0 ? fault.field() : "", fault.in(consolePageContext.text())));
        return faults.size() > FAULTS_SHOWN_MAX
                ? consolePageContext.refuse(
                        consolePageContext.say("list.more-faults", faults.size() - FAULTS_SHOWN_MAX))
                : null;
    }
}
