package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.fileimport.ImportingMovements;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.web.console.insight.Phrases;
import com.jitrace.app.web.console.layout.Navigation;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.WorkWaiting;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Reminds a person on the home page of a file that was uploaded and not recorded. */
@Dependent
class ImportWaiting implements WorkWaiting {
    private final ImportingMovements importing;
    private final Navigation navigation;
    private final Phrases phrases;
    private final Shell shell;

    @Inject
    ImportWaiting(ImportingMovements importing, Navigation navigation, Phrases phrases, Shell shell) {
        this.importing = importing;
        this.navigation = navigation;
        this.phrases = phrases;
        this.shell = shell;
    }

    @Override
    public List<Todo> forPerson(SignedIn who) {
        return !navigation.allows("import")
                ? List.of()
                : importing.unfinished().entrySet().stream()
                        .map(file -> new Todo(
                                shell.say("home.import", phrases.ago(file.getValue())),
                                "/console/import.xhtml?id=" + file.getKey()))
                        .toList();
    }
}
