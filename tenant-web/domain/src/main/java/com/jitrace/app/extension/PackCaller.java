package com.jitrace.app.extension;

import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.DocumentValue;
import com.jitrace.spi.Finding;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.PassportView;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Report;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Asks packs, with limits of time and size, and says what holds when one fails. Call it outside transactions. */
@ApplicationScoped
public class PackCaller {
    /** Far more than a pack needs, because a pause of a busy server must not count as its fault. */
    private static final Duration CALL_MAX = Duration.ofSeconds(2);

    private static final int FINDINGS_MAX = 20;
    private static final int FINDING_CHARACTERS_MAX = 3_000;
    private static final int CODE_CHARACTERS_MAX = 100;
    private static final int LABEL_LINES_MAX = 3;
    private static final int LABEL_LINE_CHARACTERS_MAX = 60;

    /** The code of a problem or finding when the pack has failed. */
    public static final String NOT_CHECKED = "packs.not-checked";

    static final String REASONS_MISSING = "packs.reasons-missing";

    private final InstalledPackRegistry installedPackRegistry;
    private final Duration limit;

    @Inject
    PackCaller(InstalledPackRegistry installedPackRegistry) {
        this(installedPackRegistry, CALL_MAX);
    }

    PackCaller(InstalledPackRegistry installedPackRegistry, Duration limit) {
        this.installedPackRegistry = installedPackRegistry;
        this.limit = limit;
    }

    /** The problems of a product's values, by {@code pack.attribute}. Values that the pack fails to check are not taken. */
    public List<Problem> checkProduct(PackFieldSet fields, Map<String, String> named) {
        PackDescription pack = fields.pack();
        List<Problem> single = fields.problems(named);
        if (!single.isEmpty() || pack.isOwn()) {
            return single;
        }
        return installedPackRegistry
                .call(pack, "checkTogether", limit, code -> {
                    List<Problem> problems = IndustryPackRunner.atMost(
                            PackDescription.DECLARATIONS_MAX,
                            code.checkTogether(
                                    new HashMap<>(fields.values(named).byId())));
                    pack.texts()
                            .forEach(texts -> problems.forEach(problem ->
                                    PackAnswerWording.atMost(FINDING_CHARACTERS_MAX, texts.problem(problem))));
                    return problems.stream()
                            .map(one -> new Problem(pack.qualified(one.attributeId()), one.code(), one.arguments()))
                            .toList();
                })
                .orElse(List.of(Problem.of(pack.id(), NOT_CHECKED, pack.id())));
    }

    public List<PackFinding> checkStep(PackItemView item, ProcessStep step) {
        return findings(item, "checkStep", code -> code.checkStep(step, item.context(), item.circumstances()))
                .orElseGet(() -> List.of(PackFinding.ofFailure(
                        item.pack(),
                        item.enabled().stopOnFailure() ? Finding.Severity.STOP : Finding.Severity.WARN,
                        NOT_CHECKED)));
    }

    /** The same, with the {@link PackReleaseRules} for an item that had no release. */
    public List<PackFinding> checkStepAndRelease(PackItemView item, ProcessStep step) {
        return PackReleaseRules.withImpliedRelease(item, step).stream()
                .flatMap(one -> checkStep(item, one).stream())
                .distinct()
                .toList();
    }

    public List<PackFinding> reactTo(PackItemView item) {
        return findings(
                        item,
                        "reactTo",
                        code -> code.reactTo(item.context().steps().getLast(), item.context()))
                .orElseGet(() -> List.of(PackFinding.ofFailure(item.pack(), Finding.Severity.WARN, NOT_CHECKED)));
    }

    /** A failure advises against the item, because the missing reason may be a stop. */
    public List<PackFinding> verdictReasons(PackItemView item) {
        PackDescription pack = item.pack();
        return call(
                        item,
                        "verdictReasons",
                        code -> bounded(item, code.verdictReasons(item.context(), item.circumstances())).stream()
                                .map(finding -> worded(pack, finding)
                                        .forConsumers(reader -> pack.texts(
                                                        reader.language().locale())
                                                .say(item.translated(finding.text(), reader))))
                                .toList())
                .orElseGet(() -> List.of(PackFinding.ofFailure(pack, Finding.Severity.STOP, REASONS_MISSING)
                        .forConsumers(reader -> reader.say(
                                REASONS_MISSING,
                                pack.texts(reader.language().locale()).name()))));
    }

    /** "" for a label without one; empty when the pack fails. */
    public Optional<String> labelVintage(PackItemView item) {
        return call(
                item,
                "labelVintage",
                code -> PackAnswerWording.atMost(
                        LABEL_LINE_CHARACTERS_MAX,
                        code.labelVintage(item.context()).orElse("")));
    }

    /** @param languages the reader's, best first */
    public List<PackPageSection> consumerSections(PackItemView item, List<Locale> languages) {
        return call(
                        item,
                        "consumerSections",
                        code -> new PackAnswerWording(item, languages)
                                .sections(code.consumerSections(item.context().withNewestSteps())))
                .orElse(List.of());
    }

    /** Empty when the pack fails. */
    public Optional<List<PackPageSection>> electronicLabel(PackItemView item, List<Locale> languages) {
        return call(
                item,
                "electronicLabel",
                code -> new PackAnswerWording(item, languages).sections(code.electronicLabel(item.context())));
    }

    /** Empty when the pack fails. */
    public Optional<List<String>> labelLines(PackItemView item, Locale language) {
        return call(
                item,
                "labelLines",
                code -> IndustryPackRunner.atMost(LABEL_LINES_MAX, code.labelLines(item.context())).stream()
                        .map(line -> PackAnswerWording.atMost(
                                        LABEL_LINE_CHARACTERS_MAX,
                                        item.pack().texts(language).say(line))
                                .replaceAll("\\p{Cc}", " "))
                        .filter(line -> !line.isBlank())
                        .toList());
    }

    public boolean requiresQrCode(PackItemView item) {
        return call(item, "requiresQrCode", IndustryPack::requiresQrCode).orElse(false);
    }

    /** The rows for the item's newest step; empty when the pack fails. */
    public Optional<List<List<String>>> reportRows(
            PackItemView item, Report report, Report.Goods goods, Locale language) {
        return call(
                item,
                "reportRows",
                code -> new PackAnswerWording(item.pack().texts(language))
                        .reportRows(
                                code.reportRows(
                                        report.id(), item.context().steps().getLast(), item.context(), goods),
                                report.columnKeys().size()));
    }

    /** Empty when the pack fails. */
    public Optional<List<DocumentValue>> passportDocument(PackDescription pack, String form, PassportView passport) {
        return installedPackRegistry.call(
                pack,
                "passportDocument",
                limit,
                code -> IndustryPackRunner.atMost(DocumentValue.VALUES_MAX, code.passportDocument(form, passport)));
    }

    private Optional<List<PackFinding>> findings(
            PackItemView item, String method, Function<IndustryPack, List<Finding>> call) {
        return call(
                item,
                method,
                code -> bounded(item, call.apply(code)).stream()
                        .map(finding -> worded(item.pack(), finding))
                        .toList());
    }

    /** Own rules run on the caller's thread, because all brands would otherwise share the few slots of one pack. */
    private <T> Optional<T> call(PackItemView item, String method, Function<IndustryPack, T> call) {
        return item.enabled()
                .own()
                .map(own -> call.apply(own.pack()))
                .or(() -> installedPackRegistry.call(item.pack(), method, limit, call));
    }

    /** Many of a brand's rules can fire at once, which is no fault. */
    private static List<Finding> bounded(PackItemView item, List<Finding> findings) {
        return item.pack().isOwn()
                ? findings.stream()
                        .sorted(Comparator.comparing(Finding::severity))
                        .limit(FINDINGS_MAX)
                        .toList()
                : IndustryPackRunner.atMost(FINDINGS_MAX, findings);
    }

    private static PackFinding worded(PackDescription pack, Finding finding) {
        return new PackFinding(
                pack.id(),
                Objects.requireNonNull(finding.severity()),
                PackAnswerWording.atMost(CODE_CHARACTERS_MAX, finding.text().key()),
                BilingualText.by(
                        language -> text(pack, pack.texts(language.locale()).say(finding.text()))));
    }

    private static String text(PackDescription pack, String said) {
        return pack.isOwn() && said.length() > FINDING_CHARACTERS_MAX
                ? said.substring(0, FINDING_CHARACTERS_MAX)
                : PackAnswerWording.atMost(FINDING_CHARACTERS_MAX, said);
    }
}
