package com.jitrace.app.web.console.passport;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.passport.format.PassportChange;
import com.jitrace.app.passport.format.PassportImportFile;
import com.jitrace.app.passport.reading.EditablePassport;
import com.jitrace.app.passport.reading.PassportListService;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.passport.writing.PassportResult;
import com.jitrace.app.passport.writing.PassportService;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportType;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows and changes the passport of one model, lot or item. */
@Named
@RequestScoped
public class PassportEditor {
    private final PassportListService passportListService;
    private final PassportService passportService;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private Optional<EditablePassport> found = Optional.empty();
    private List<InputChapter> chapters = List.of();

    public record InputChapter(String title, List<PassportInput> inputs) {}

    @Inject
    PassportEditor(
            PassportListService passportListService,
            PassportService passportService,
            SaveResultMessages saveResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.passportListService = passportListService;
        this.passportService = passportService;
        this.saveResultMessages = saveResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        found = subject().isEmpty() || passportListService.authors().isEmpty()
                ? Optional.empty()
                : passportListService.find(subject(), pageAddress.text("kind"));
        chapters = found.filter(own -> !own.archived())
                .flatMap(EditablePassport::declared)
                .map(declared -> declared.type().chapters().stream()
                        .map(chapter -> chapter(declared, chapter))
                        .filter(chapter -> !chapter.inputs().isEmpty())
                        .toList())
                .orElse(List.of());
    }

    /** The identifier of the address, or that of the form which chooses a subject; or "". */
    public String asked() {
        return Stream.of(
                        pageAddress.text("of"),
                        pageAddress.text("code").isEmpty()
                                ? ""
                                : PassportImportFile.subjectOf(pageAddress.text("id"), "", pageAddress.text("code")),
                        ProductIdentifier.of(pageAddress.text("id"), pageAddress.text("batch"), "")
                                .map(ProductIdentifier::path)
                                .orElse(pageAddress.text("id")))
                .filter(one -> !one.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** The list names items by their numbers. The page then shows neither the code nor the public address, which has it. */
    public boolean isByNumber() {
        return !pageAddress.text("piece").isEmpty();
    }

    private String subject() {
        return isByNumber()
                ? passportListService.codeOf(pageAddress.text("piece")).orElse("")
                : asked();
    }

    private InputChapter chapter(DeclaredPassport declared, PassportType.Chapter chapter) {
        EditablePassport passport = passport();
        Map<String, String> own = passport.own();
        Map<String, String> inherited = passport.inherited();
        List<PassportField> missing = passport.missingInDraft();
        Map<String, String> drafted = passport.drafted();
        List<PassportInput> inputs = new ArrayList<>();
        for (PassportField field : chapter.fields()) {
            if (passport.author().writes(field.id())
                    && (!field.perItem() || passport.subject().granularity() == PassportGranularity.ITEM)) {
                PackField worded = declared.worded(field);
                String hint = Stream.of(
                                missing.contains(field) ? consolePageContext.say("passports.required") : "",
                                consolePageContext.say("passports.access." + field.access()),
                                Optional.ofNullable(inherited.get(field.id()))
                                        .map(value -> consolePageContext.say(
                                                "passports.inherited",
                                                worded.format(value, consolePageContext.locale())))
                                        .orElse(""),
                                declared.pack()
                                        .texts(consolePageContext.locale())
                                        .help(field.attribute())
                                        .orElse(""),
                                field.basis())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(" · "));
                inputs.add(new PassportInput(
                        worded,
                        consolePageContext.locale(),
                        hint,
                        own.getOrDefault(field.id(), ""),
                        drafted.getOrDefault(field.id(), "")));
            }
        }
        return new InputChapter(
                declared.words(chapter.titleKey()).in(consolePageContext.text().language()), inputs);
    }

    public boolean isFound() {
        return found.isPresent();
    }

    public EditablePassport passport() {
        return found.orElseThrow();
    }

    public boolean isWritable() {
        return found.flatMap(EditablePassport::declared).isPresent();
    }

    public List<InputChapter> chapters() {
        return chapters;
    }

    /** What is shown instead of the form when it cannot be changed. */
    public List<Passport.FieldValue> fixedValues() {
        return found.filter(own -> chapters.isEmpty())
                .flatMap(EditablePassport::passport)
                .map(Passport::values)
                .orElse(List.of());
    }

    public String about() {
        ProductIdentifier named = passport().subject().identifier();
        return consolePageContext.say(
                "passport.about." + named.granularity().id(),
                named.gtin(),
                named.lot(),
                isByNumber() ? consolePageContext.items(pageAddress.text("piece")) : named.code());
    }

    public @Nullable String save() {
        return write(Optional.empty());
    }

    /** Ends the passport, or takes its end back. */
    public @Nullable String archive(boolean archived) {
        return write(Optional.of(archived));
    }

    public boolean isOfOwnBrand() {
        return found.filter(one -> one.author().isBrand()).isPresent();
    }

    /** When its draft was saved, or "". */
    public String draftedAt() {
        return found.flatMap(EditablePassport::draft)
                .map(draft -> consolePageContext.minute(draft.savedAt()))
                .orElse("");
    }

    public String completeness() {
        int missing = passport().missingInDraft().size();
        return missing == 0
                ? consolePageContext.say("passports.complete")
                : consolePageContext.say(
                        passport().hasCategory() ? "passports.missing" : "passports.missing-at-least", missing);
    }

    public @Nullable String saveDraft() {
        return tell(passportService.draft(
                pack(),
                PassportChange.of(subject(), changed()),
                consolePageContext.text().language()));
    }

    public @Nullable String discardDraft() {
        return passportService.draft(
                                pack(),
                                PassportChange.of(subject(), Map.of()),
                                consolePageContext.text().language())
                        instanceof PassportResult.NotWritten not
                ? saveResultMessages.refuse(not.faults())
                : consolePageContext.go("passports", "draft.discarded");
    }

    private @Nullable String write(Optional<Boolean> archived) {
        return tell(passportService.publish(
                pack(),
                new PassportChange(0, subject(), changed(), archived),
                consolePageContext.text().language()));
    }

    private Map<String, String> changed() {
        return chapters.stream()
                .flatMap(chapter -> chapter.inputs().stream())
                .filter(PassportInput::isChanged)
                .collect(Collectors.toMap(PassportInput::id, PassportInput::getValue));
    }

    private String pack() {
        return found.flatMap(EditablePassport::declared)
                .map(declared -> declared.pack().id())
                .orElse("");
    }

    private @Nullable String tell(PassportResult outcome) {
        return switch (outcome) {
            case PassportResult.NotWritten not -> saveResultMessages.refuse(not.faults());
            case PassportResult.Written written ->
                consolePageContext.go("passports", written.versions() == 0 ? "passports.unchanged" : "passports.saved");
            case PassportResult.Drafted drafted
            when drafted.problems().isEmpty() ->
                consolePageContext.go(
                        pageAddress.again(), changed().isEmpty() ? "passports.unchanged" : "passports.draft-saved");
            case PassportResult.Drafted drafted -> {
                begin();
                consolePageContext.refuse(consolePageContext.say("passports.draft-problems"));
                yield saveResultMessages.refuse(drafted.problems());
            }
        };
    }
}
