package com.jitrace.app.web.console.passport;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.passport.format.PassportImportFile;
import com.jitrace.app.passport.reading.EuRegistryFileService;
import com.jitrace.app.passport.writing.PassportService;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds the options of an import of passports, and gives out the table's template and the registry's file. */
@Named
@RequestScoped
public class PassportImportBean {
    private final PassportService passportService;
    private final EuRegistryFileService euRegistryFileService;
    private final SaveResultMessages saveResultMessages;
    private final ConsolePageContext consolePageContext;
    private String pack = "";
    private String subject = "";
    private String subjects = "";
    private final PassportsPage page;

    @Inject
    PassportImportBean(
            PassportService passportService,
            EuRegistryFileService euRegistryFileService,
            SaveResultMessages saveResultMessages,
            ConsolePageContext consolePageContext,
            PassportsPage page) {
        this.page = page;
        this.passportService = passportService;
        this.euRegistryFileService = euRegistryFileService;
        this.saveResultMessages = saveResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public List<SelectItem> types() {
        return !page.isOwn() && page.permits().isEmpty()
                ? List.of()
                : passportService.types().stream()
                        .map(one -> new SelectItem(
                                one.pack().id(),
                                one.words(one.type().titleKey())
                                        .in(consolePageContext.text().language())))
                        .toList();
    }

    public boolean hasHttps() {
        return euRegistryFileService.hasHttps();
    }

    public @Nullable String template() throws IOException {
        Optional<DeclaredPassport> chosen = passportService.types().stream()
                .filter(one -> pack.isEmpty() || one.pack().id().equals(pack))
                .findFirst();
        return chosen.isEmpty()
                ? consolePageContext.refuse(consolePageContext.say("passports.no-pack"))
                : download("passports.csv", "text/csv", PassportImportFile.template(chosen.get()));
    }

    public @Nullable String register() throws IOException {
        return switch (euRegistryFileService.make(
                subjects.lines().filter(line -> !line.isBlank()).toList())) {
            case EuRegistryFileService.NoRegistryFile none -> saveResultMessages.refuse(none.faults());
            case EuRegistryFileService.RegistryFile made ->
                download(
                        "passport-registry.json",
                        "application/json",
                        made.entries().toString());
        };
    }

    private static @Nullable String download(String name, String type, String content) throws IOException {
        FacesContext faces = FacesContext.getCurrentInstance();
        ExternalContext answer = faces.getExternalContext();
        answer.setResponseContentType(type);
        answer.setResponseHeader("Content-Disposition", "attachment; filename=\"" + name + "\"");
        answer.getResponseOutputStream().write(content.getBytes(StandardCharsets.UTF_8));
        faces.responseComplete();
        return null;
    }

    public String getPack() {
        return pack;
    }

    public void setPack(@Nullable String pack) {
        this.pack = pack == null ? "" : pack.strip();
    }

    public String getSubject() {
        return subject;
    }

    public void setSubject(@Nullable String subject) {
        this.subject = subject == null ? "" : subject.strip();
    }

    public String getSubjects() {
        return subjects;
    }

    public void setSubjects(@Nullable String subjects) {
        this.subjects = subjects == null ? "" : subjects.strip();
    }
}
