package com.jitrace.app.consumer.pagefact;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.text.ByteSizeFormat;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.StepDefinition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A value or file that an item's page shows.
 *
 * @param value as it is stored; of a file, its SHA-256
 * @param entry the log index of its step or note
 * @param documents canonical JSON; they lead from that entry to the value and reveal nothing else
 */
public record PublishedItemFact(
        BrandOwnRulePack rules, Fact fact, String value, long entry, List<String> documents, Optional<File> file) {
    /**
     * @param address its path on this site
     * @param isOfOneItem whether it is attached to this item alone; never a step's file, which may be a photographed report
     */
    public record File(MediaKind kind, long bytes, String address, boolean isOfOneItem) {}

    /** Like {@code last.test.passed}. */
    public String name() {
        return fact.name();
    }

    public boolean isAttached() {
        return fact.scope() == Fact.Scope.FILE;
    }

    /** Whether the buyer can compare it with the item. */
    public boolean isPictureOfItem() {
        return file.filter(one -> one.kind() == MediaKind.JPEG && one.isOfOneItem())
                .isPresent();
    }

    /** A result has the name of its step, and a value has it in front. */
    public String label(Texts text) {
        Locale language = text.language().locale();
        if (isAttached()) {
            return rules.file().fileKind(fact.key()).orElseThrow().label().in(language);
        }
        StepDefinition step = rules.file().step(fact.step()).orElseThrow();
        String name = step.isOfPlatform()
                ? text.say("act." + step.id())
                : step.label().in(language);
        return fact.field()
                .map(field -> name + " · " + field.label().in(language))
                .orElse(name);
    }

    /** The value in words; of a file, its kind and size. */
    public String text(Texts text) {
        return file.map(one -> one.kind().label() + ", " + ByteSizeFormat.ofBytes(one.bytes()))
                .or(() -> fact.field()
                        .map(field -> new PackField(
                                        rules.description(), rules.pack().attribute(field))
                                .format(value, text.language().locale())))
                .orElseGet(() -> text.say(value.equals("yes") ? "page.passed" : "page.not-passed"));
    }
}
