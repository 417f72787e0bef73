package com.jitrace.app.extension;

import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Languages;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.Act;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.Facts;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.FilePack;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.RuleDefinition;
import com.jitrace.spi.packfile.StepDefinition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One version of a brand's own fields, steps and rules, as the pack {@code x}. */
public final class BrandOwnRulePack {
    /** The id of an installed pack has at least two characters. */
    public static final String PACK = "x";

    public static final BrandOwnRulePack NONE = new BrandOwnRulePack(0, 0, PackFile.EMPTY);

    /** Tells who records a step that its values are outside their limits. */
    public static final PackFinding NOT_PASSED = new PackFinding(
            PACK, Finding.Severity.WARN, "own-rules.not-passed", BilingualText.of("own-rules.not-passed"));

    private static final String PREFIX = PACK + ".";
    private static final int TAG_CHARACTERS = 8;

    private final int version;
    private final long leafIndex;
    private final FilePack pack;
    private final PackDescription description;
    private final PackDescription inputs;
    private final Set<String> usedFacts;

    /** @param leafIndex it judges the entries after this one */
    public BrandOwnRulePack(int version, long leafIndex, PackFile file) {
        this.version = version;
        this.leafIndex = leafIndex;
        this.pack = new FilePack(PACK, String.valueOf(version), file);
        List<PackTexts> texts = Stream.concat(Language.CONSOLE.stream(), Languages.all().stream())
                .distinct()
                .map(this::texts)
                .toList();
        this.description = PackDescription.of(pack, texts);
        this.inputs = PackDescription.of(new FilePack(PACK, pack.version(), withoutClosed(file)), texts);
        this.usedFacts = file.rules().stream().flatMap(RuleDefinition::facts).collect(Collectors.toSet());
    }

    static BrandOwnRulePack of(RuleSetRepository.StoredFile stored) {
        return new BrandOwnRulePack(stored.number(), stored.leafIndex(), stored.file());
    }

    private PackTexts texts(Language language) {
        return PackTexts.of(Texts.in(language).say("packs.own"), pack.texts(language.locale()), language.locale());
    }

    private static PackFile withoutClosed(PackFile file) {
        return file.withFields(open(file.fields()))
                .withSteps(file.steps().stream()
                        .filter(step -> !step.closed())
                        .map(step -> step.withFields(open(step.fields())))
                        .toList())
                .withRules(List.of());
    }

    private static List<FieldDefinition> open(List<FieldDefinition> fields) {
        return fields.stream().filter(field -> !field.closed()).toList();
    }

    /** 0 before the first. */
    public int version() {
        return version;
    }

    long leafIndex() {
        return leafIndex;
    }

    public PackFile file() {
        return pack.file();
    }

    public FilePack pack() {
        return pack;
    }

    /** With the closed fields and steps. */
    public PackDescription description() {
        return description;
    }

    /** Only what takes new values. */
    public PackDescription inputs() {
        return inputs;
    }

    public EnabledPack enabled() {
        return new EnabledPack(description, Values.NONE, true, false, Optional.of(this));
    }

    /** Whether a rule names a fact of this kind. */
    public boolean uses(Fact.Scope scope) {
        String start = scope.name().toLowerCase(Locale.ROOT) + ".";
        return usedFacts.stream().anyMatch(name -> name.startsWith(start));
    }

    /** Whether an earlier step of this name can change what a rule finds. */
    public boolean looksBackAt(String step) {
        return usedFacts.stream().anyMatch(name -> (name + ".").startsWith("last." + step + "."))
                || file().steps().stream().anyMatch(known -> known.endedBy().contains(step));
    }

    /** Whether it has fields or rules for a step, or for a checkpoint that the step can pass. */
    public boolean concerns(String step) {
        return file().step(step).isPresent()
                || pack.hasRulesAt(step)
                || (step.equals(Act.RECEIVE.id()) && pack.hasRulesAt(RuleDefinition.GATE))
                || (step.equals(Act.RELEASE.id()) && pack.hasRulesAt(RuleDefinition.FINAL_CHECK));
    }

    /**
     * What a step keeps beside its typed values, so that later limits change no result.
     *
     * @param failed whether its sender says that it was not passed
     */
    public Map<String, String> result(ProcessStep step, ItemContext item, boolean failed) {
        return file().step(step.name())
                .filter(known -> !known.isOfPlatform() || known.hasLimits())
                .map(known -> Map.of(
                        PREFIX + Facts.PASSED,
                        !failed && pack.passes(step, item) ? "yes" : "no",
                        PREFIX + Facts.VERSION,
                        String.valueOf(version)))
                .orElse(Map.of());
    }

    /** Whether the name is one of {@link #result}. */
    static boolean isResult(String name) {
        return name.equals(PREFIX + Facts.PASSED)
                || name.equals(PREFIX + Facts.VERSION)
                || name.equals(StepPackValuesDocument.MADE_AT);
    }

    /** Empty unless the step has limits, or had some that it missed. */
    public Optional<Boolean> passed(StepPackValuesDocument document) {
        String id = document.step().startsWith(PREFIX) ? document.step().substring(PREFIX.length()) : document.step();
        return Optional.ofNullable(document.values().get(PREFIX + Facts.PASSED))
                .map("yes"::equals)
                .filter(passed -> !passed
                        || file().step(id).filter(StepDefinition::hasLimits).isPresent());
    }

    /** The id under which a partner of several brands is offered this brand's pack, like {@code x@1f0c9a2e}. */
    static String taggedId(OrganisationId brand) {
        return PACK + "@" + brand.value().substring(0, TAG_CHARACTERS);
    }

    /** A name without this brand's tag. One with another brand's tag stays, and so names nothing. */
    public static String untagged(String name, OrganisationId brand) {
        String tagged = taggedId(brand) + ".";
        return name.startsWith(tagged) ? PREFIX + name.substring(tagged.length()) : name;
    }
}
