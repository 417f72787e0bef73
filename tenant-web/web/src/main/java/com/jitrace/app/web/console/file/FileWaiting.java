package com.jitrace.app.web.console.file;

import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.importing.ImportingFiles;
import com.jitrace.app.web.console.layout.Navigation;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.WorkWaiting;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Reminds a person on the home page of a file that was uploaded and not recorded. */
@Dependent
class FileWaiting implements WorkWaiting {
    private final ImportingFiles importing;
    private final Navigation navigation;
    private final Shell shell;

    @Inject
    FileWaiting(ImportingFiles importing, Navigation navigation, Shell shell) {
        this.importing = importing;
        this.navigation = navigation;
        this.shell = shell;
    }

    @Override
    public List<Todo> forPerson(SignedIn who) {
        return !navigation.allows("file")
                ? List.of()
                : importing.unfinished().stream()
                        .map(file -> new Todo(
                                shell.say("home.import", shell.say("import.kind." + file.kind())),
                                FilePage.address(file.id())))
                        .toList();
    }
}
