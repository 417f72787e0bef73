package com.jitrace.app.web.console.file;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Navigation;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Reminds a person on the home page of a file that was uploaded and not recorded. */
@Dependent
class FileImportTodoSource implements TodoSource {
    private final FileImportService fileImportService;
    private final Navigation navigation;
    private final ConsolePageContext consolePageContext;

    @Inject
    FileImportTodoSource(
            FileImportService fileImportService, Navigation navigation, ConsolePageContext consolePageContext) {
        this.fileImportService = fileImportService;
        this.navigation = navigation;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        return !navigation.allows("file")
                ? List.of()
                : fileImportService.unfinished().stream()
                        .map(file -> new Todo(
                                consolePageContext.say(
                                        "home.import", consolePageContext.say("import.kind." + file.kind())),
                                FileImportPage.address(file.id())))
                        .toList();
    }
}
