package com.jitrace.spi.packfile;

import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Values;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The file {@code pack.json} in a pack's jar. Each name, label and text in it is a key of the pack's bundle, and a rule's text is also the code of its
 * findings, so several rules can give the same finding.
 */
public final class BundledFile {
    private static final String NAME = "pack.json";

    private final FilePack pack;
    private final Values settingDefaults;

    private BundledFile(PackFile file, Values settingDefaults) {
        this.pack = FilePack.withBundleKeys(file);
        this.settingDefaults = settingDefaults;
    }

    public static BundledFile beside(Class<?> neighbour) {
        return beside(neighbour, Map.of());
    }

    /**
     * Reads the file in the package of this class.
     *
     * @param settingDefaults by id: what its rules read for a setting that the brand has left empty
     * @throws IllegalArgumentException when the file is missing or faulty; the message has the places and causes
     */
    public static BundledFile beside(Class<?> neighbour, Map<String, String> settingDefaults) {
        try (InputStream in = neighbour.getResourceAsStream(NAME)) {
            if (in == null) {
                throw new IllegalArgumentException("no " + NAME + " in the package " + neighbour.getPackageName());
            }
            return of(new String(in.readAllBytes(), StandardCharsets.UTF_8), settingDefaults);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static BundledFile of(String json, Map<String, String> settingDefaults) {
        PackFile file = PackFileReader.readTrusted(json);
        List<PackFileFault> faults = PackFileValidator.faults(file, PackFileValidator.Author.JAR);
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(NAME + " has faults: " + faults);
        }
        settingDefaults.forEach((id, value) -> {
            if (file.field(id)
                    .filter(field -> field.target() == FieldDefinition.Target.SETTING
                            && field.type().check(id, value).isEmpty())
                    .isEmpty()) {
                throw new IllegalArgumentException(NAME + " has no setting " + id + " that takes " + value);
            }
        });
        return new BundledFile(file, new Values(settingDefaults));
    }

    /** A field of the products, the lots, the settings or a step. */
    public ProductAttribute attribute(String id) {
        return pack.file().allFields().stream()
                .filter(field -> field.id().equals(id))
                .findFirst()
                .map(pack::attribute)
                .orElseThrow(() -> new IllegalArgumentException(NAME + " has no field " + id));
    }

    public BusinessStep step(String id) {
        return pack.businessSteps().stream()
                .filter(step -> step.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(NAME + " has no business step " + id));
    }

    FilePack pack() {
        return pack;
    }

    Values settingDefaults() {
        return settingDefaults;
    }

    ItemContext withDefaults(ItemContext item) {
        Map<String, String> settings = new HashMap<>(settingDefaults.byId());
        settings.putAll(item.settings().byId());
        return new ItemContext(
                item.product(),
                item.lot(),
                item.status(),
                item.flags(),
                item.steps(),
                item.passport(),
                new Values(settings),
                item.now(),
                item.today());
    }
}
