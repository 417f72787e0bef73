package com.jitrace.app.extension;

import com.jitrace.app.text.BrandTranslations;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ValueType;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** An item as one pack sees it. */
public record PackItemView(
        EnabledPack enabled, ItemContext context, Circumstances circumstances, BrandTranslations phrases) {
    public PackItemView(EnabledPack enabled, ItemContext context) {
        this(enabled, context, Circumstances.NONE, BrandTranslations.EMPTY);
    }

    public PackItemView withContext(ItemContext other) {
        return new PackItemView(enabled, other, circumstances, phrases);
    }

    /** For a step; the item's files stay. */
    public PackItemView askedAt(Circumstances.Checkpoint checkpoint, Set<String> markets) {
        return new PackItemView(
                enabled, context, new Circumstances(checkpoint, markets, circumstances.files()), phrases);
    }

    /** With the brand's translations of its product's and lot's values. Packs take lists apart, so their entries are looked up too. */
    public PackItemView translatedBy(Function<List<String>, BrandTranslations> lookUp) {
        return new PackItemView(
                enabled,
                context,
                circumstances,
                lookUp.apply(Stream.of(context.product().values(), context.lotValues())
                        .flatMap(values -> values.byId().values().stream())
                        .flatMap(value -> Stream.concat(
                                Stream.of(value),
                                Stream.of(value.split("[,;，、；]")).map(String::strip)))
                        .toList()));
    }

    /** Only what the brand typed is replaced, never the pack's own words, a number or a day. */
    Phrase translated(Phrase phrase, Texts reader) {
        return switch (phrase) {
            case Phrase.Key key ->
                new Phrase.Key(
                        key.key(),
                        key.arguments().stream()
                                .map(one -> translated(one, reader))
                                .toList());
            case Phrase.Plain plain -> Phrase.of(phrases.say(plain.text(), reader));
            case Phrase.Value value
            when value.attribute().type() instanceof ValueType.Text ->
                new Phrase.Value(value.attribute(), phrases.say(value.value(), reader));
            default -> phrase;
        };
    }

    public PackDescription pack() {
        return enabled.pack();
    }
}
