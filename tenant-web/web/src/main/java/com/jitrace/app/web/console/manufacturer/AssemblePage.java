package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.supply.assembly.AsBuiltComparison;
import com.jitrace.app.supply.assembly.AssemblyService;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The page for assembling items: scan the item and its parts, see what is missing or wrong, and record it. It works with scanners that act as
 * keyboards.
 */
@Named
@RequestScoped
public class AssemblePage {
    private static final Pattern LOT_AND_AMOUNT =
            Pattern.compile("(.{0,99}\\S)\\s+([0-9][0-9.,]*(?: ?[A-Za-z]{1,2}[2²]?)?)");

    private final AssemblyService assemblyService;
    private final ConsolePageContext consolePageContext;
    private final MovementResultMessages movementResultMessages;
    private final PlaceField placeField;
    private String words = "";
    private String item = "";
    private String parts = "";
    private String counted = "";
    private boolean moreFollows;
    private final PlaceForm place = new PlaceForm();
    private @Nullable AsBuiltComparison built;

    @Inject
    AssemblePage(
            AssemblyService assemblyService,
            ConsolePageContext consolePageContext,
            MovementResultMessages movementResultMessages,
            PlaceField placeField) {
        this.assemblyService = assemblyService;
        this.consolePageContext = consolePageContext;
        this.movementResultMessages = movementResultMessages;
        this.placeField = placeField;
    }

    @PostConstruct
    void begin() {
        placeField.prefill(place);
    }

    public record Row(String part, String wanted, String inside, String added, String missing) {}

    /** Why the item cannot be built, and what to do. */
    public record Fault(String subject, String sentence) {}

    public @Nullable String compare() {
        built = assemblyService.compare(scanned(), !moreFollows);
        return null;
    }

    public @Nullable String assemble() {
        return record("assemble", scanned -> assemblyService.assemble(scanned, !moreFollows, place.where()));
    }

    public @Nullable String takeOut() {
        return record("disassemble", scanned -> assemblyService.takeOut(scanned, place.where()));
    }

    /** Records the scanned parts as scrapped. */
    public @Nullable String scrap() {
        return words.isBlank()
                ? consolePageContext.refuseAt("why", consolePageContext.say("receiving.words"))
                : record("destroy", scanned -> assemblyService.scrap(scanned.parts(), words, place.where()));
    }

    /** The same result with the names of lots and part numbers in place of their ids. */
    private RecordingResult named(RecordingResult recorded) {
        return recorded instanceof RecordingResult.NotRecorded not
                ? new RecordingResult.NotRecorded(not.refusals().stream()
                        .map(one -> one.subject().matches("[0-9a-f]{32}")
                                ? one.withSubject(assemblyService.name(one.subject()))
                                : one)
                        .toList())
                : recorded;
    }

    private @Nullable String record(
            String act, java.util.function.Function<AssemblyService.Scanned, RecordingResult> recording) {
        if (!placeField.accept(place)) {
            return null;
        }
        return movementResultMessages.tell("assemble", act, named(recording.apply(scanned())));
    }

    /** Each line of the counted parts has a lot or box, and may end with a quantity. */
    private AssemblyService.Scanned scanned() {
        List<AssemblyRecorder.Amount> amounts = counted.lines()
                .map(line -> SpellingNormaliser.plain(line).strip())
                .filter(line -> !line.isEmpty())
                .map(line -> {
                    Matcher words = LOT_AND_AMOUNT.matcher(line);
                    return words.matches()
                            ? AssemblyRecorder.Amount.of(words.group(1), words.group(2))
                            : AssemblyRecorder.Amount.asNeeded(line);
                })
                .toList();
        List<String> codes = parts.isBlank() ? List.of() : List.of(parts.trim().split("[\\s,]+"));
        return new AssemblyService.Scanned(item.trim(), codes, amounts);
    }

    public boolean isCompared() {
        return built != null;
    }

    public boolean isReady() {
        return built != null && built.refusals().isEmpty();
    }

    public List<Row> rows() {
        return built == null
                ? List.of()
                : built.lines().stream()
                        .map(line -> new Row(
                                assemblyService.name(line.designed().part().value()),
                                line.designed().written(),
                                line.designed().unit().written(line.inside()),
                                line.designed().unit().written(line.added()),
                                line.designed().unit().written(line.missing())))
                        .toList();
    }

    public List<String> used() {
        return built == null ? List.of() : built.used();
    }

    public List<Fault> faults() {
        return built == null
                ? List.of()
                : built.refusals().stream()
                        .map(refusal -> new Fault(
                                consolePageContext.items(assemblyService.name(refusal.subject())),
                                refusal.sentence(consolePageContext.text())))
                        .toList();
    }

    public String getItem() {
        return item;
    }

    public void setItem(@Nullable String item) {
        this.item = item == null ? "" : item;
    }

    public String getParts() {
        return parts;
    }

    public void setParts(@Nullable String parts) {
        this.parts = parts == null ? "" : parts;
    }

    public String getCounted() {
        return counted;
    }

    public void setCounted(@Nullable String counted) {
        this.counted = counted == null ? "" : counted;
    }

    public boolean isMoreFollows() {
        return moreFollows;
    }

    public void setMoreFollows(boolean moreFollows) {
        this.moreFollows = moreFollows;
    }

    public PlaceForm getPlace() {
        return place;
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
