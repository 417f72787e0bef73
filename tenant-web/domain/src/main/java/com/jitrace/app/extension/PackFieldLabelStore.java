package com.jitrace.app.extension;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.document.CanonicalValueJson;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.Phrase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words stored values. The labels of each pack are stored at each start, so that its values stay readable when it is gone. Call it outside transactions. */
@ApplicationScoped
public class PackFieldLabelStore implements BackgroundWorker {
    private final InstalledPackRegistry installedPackRegistry;
    private final Databases databases;
    private final PackFieldLabelRepository packFieldLabelRepository;
    private @Nullable Map<String, String> labels;

    @Inject
    PackFieldLabelStore(
            InstalledPackRegistry installedPackRegistry,
            Databases databases,
            PackFieldLabelRepository packFieldLabelRepository) {
        this.installedPackRegistry = installedPackRegistry;
        this.databases = databases;
        this.packFieldLabelRepository = packFieldLabelRepository;
    }

    @Override
    public void start(Threads threads) {
        labels();
    }

    /** @param values by {@code pack.attribute} */
    public List<LabelledValue> of(BrandPacks packs, Map<String, String> values, Language language) {
        return new TreeMap<>(values)
                .entrySet().stream()
                        .map(one -> packs.field(one.getKey())
                                .map(field -> new LabelledValue(
                                        field.label(language.locale()),
                                        field.format(one.getValue(), language.locale())))
                                .orElseGet(() -> stored(one.getKey(), one.getValue(), language)))
                        .toList();
    }

    /** The values of a step, and whether they were within the limits of the brand's own step. */
    public List<LabelledValue> of(BrandPacks packs, StepPackValuesDocument document, Language language) {
        Map<String, String> typed = new HashMap<>(document.values());
        typed.keySet().removeIf(BrandOwnRulePack::isResult);
        Texts texts = Texts.in(language);
        return Stream.concat(
                        of(packs, typed, language).stream(),
                        packs.own().passed(document).stream()
                                .map(passed -> new LabelledValue(
                                        texts.say("own-rules.result"),
                                        texts.say(passed ? "own-rules.passed" : "own-rules.failed"))))
                .toList();
    }

    /**
     * Only the console's languages are stored, so further ones need the pack.
     *
     * @param step {@code pack.step}
     */
    public String ofStep(BrandPacks packs, String step, Language language) {
        return Stream.concat(
                        installedPackRegistry.all().stream(),
                        Stream.of(packs.own().description()))
                .flatMap(pack -> pack
                        .businessStep(step)
                        .map(known -> pack.texts(language.locale()).say(Phrase.key(known.labelKey())))
                        .stream())
                .findFirst()
                .orElseGet(() -> labels().getOrDefault(key(language, "step", step), step));
    }

    public BilingualText ofPack(String id) {
        if (id.equals(BrandOwnRulePack.PACK)) {
            return BilingualText.of("nav.rules");
        }
        return BilingualText.by(language -> labels().getOrDefault(key(language, "pack", id), id));
    }

    private LabelledValue stored(String name, String value, Language language) {
        Map<String, String> all = labels();
        return new LabelledValue(
                all.getOrDefault(key(language, "field", name), name),
                all.getOrDefault(key(language, "choice", name + " " + value), value)
                        + all.getOrDefault(key(language, "unit", name), ""));
    }

    private static String key(Language language, String kind, String name) {
        return Language.named(language.tag()).orElse(Language.ENGLISH).tag() + " " + kind + " " + name;
    }

    private synchronized Map<String, String> labels() {
        if (labels == null) {
            labels = databases.bookkeeping(this::store);
        }
        return labels;
    }

    /** Returns the labels of all packs. Those of fields that a new version has dropped stay. */
    private Map<String, String> store() {
        Map<String, Map<String, String>> byPack = new HashMap<>();
        packFieldLabelRepository
                .all()
                .forEach(row -> byPack.put(row.getKey(), CanonicalValueJson.read(row.getValue())));
        for (PackDescription pack : installedPackRegistry.all()) {
            Map<String, String> merged = new HashMap<>(byPack.getOrDefault(pack.id(), Map.of()));
            Language.CONSOLE.stream().forEach(language -> add(merged, pack, language));
            if (!merged.equals(byPack.put(pack.id(), merged))) {
                packFieldLabelRepository.store(pack.id(), merged);
            }
        }
        Map<String, String> all = new HashMap<>();
        byPack.values().forEach(all::putAll);
        return all;
    }

    private static void add(Map<String, String> all, PackDescription pack, Language language) {
        all.put(key(language, "pack", pack.id()), pack.name().in(language));
        pack.businessSteps()
                .forEach(step -> all.put(
                        key(language, "step", pack.qualified(step.id())),
                        pack.text(step.labelKey()).in(language)));
        for (PackField field : pack.allFields().fields()) {
            all.put(key(language, "field", field.name()), field.label(language.locale()));
            field.attribute()
                    .unit()
                    .ifPresent(unit -> all.put(key(language, "unit", field.name()), "\u00a0" + unit.symbol()));
            field.choices()
                    .forEach(choice -> all.put(
                            key(language, "choice", field.name() + " " + choice),
                            field.format(choice, language.locale())));
        }
    }
}
