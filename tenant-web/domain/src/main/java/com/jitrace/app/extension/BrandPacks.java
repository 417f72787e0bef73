package com.jitrace.app.extension;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The packs and fields of one brand. Until it decides about a pack, it can use that pack's product fields and nothing else, so that a new
 * pack's rules stop nobody's sales unasked.
 */
public final class BrandPacks {
    private final List<PackDescription> installed;
    private final List<BrandPackSettings> choices;
    private final BrandOwnRulePack own;
    private final List<EnabledPack> enabled;
    private final List<EnabledPack> retaining;

    BrandPacks(List<PackDescription> installed, List<BrandPackSettings> choices, BrandOwnRulePack own) {
        this.installed = installed;
        this.choices = choices;
        this.own = own;
        this.enabled = installed.stream()
                .flatMap(pack -> choices.stream()
                        .filter(choice -> choice.enabled() && choice.pack().equals(pack.id()))
                        .map(choice -> new EnabledPack(
                                pack, pack.settingFields().values(choice.settings()), choice.stopOnFailure())))
                .toList();
        this.retaining = installed.stream()
                .filter(pack -> !pack.businessSteps().isEmpty())
                .flatMap(pack -> choices.stream()
                        .filter(choice ->
                                !choice.goodsReleased() && choice.pack().equals(pack.id()))
                        .map(choice -> new EnabledPack(
                                pack, pack.settingFields().values(choice.settings()), false, true, Optional.empty())))
                .toList();
    }

    /** The installed packs whose stops hold for goods with their steps, whatever the switch and the product's fields say. */
    public List<EnabledPack> retaining() {
        return retaining;
    }

    public List<PackDescription> installed() {
        return installed;
    }

    /** Without the brand's own. */
    public List<EnabledPack> enabled() {
        return enabled;
    }

    /** Those whose industry a product with these values is of. */
    public List<EnabledPack> enabledFor(Map<String, String> product) {
        return enabled.stream().filter(one -> one.pack().concerns(product)).toList();
    }

    public Optional<BrandPackSettings> choice(String pack) {
        return choices.stream().filter(choice -> choice.pack().equals(pack)).findFirst();
    }

    /** No longer installed, although they are on, or their goods are not released. */
    public List<BrandPackSettings> missing() {
        return choices.stream()
                .filter(choice -> !choice.goodsReleased()
                        && installed.stream().noneMatch(pack -> pack.id().equals(choice.pack())))
                .toList();
    }

    /** Whether a value is of a pack that shows no sections although it is not switched off: it is missing, or the brand has not decided about it. */
    public boolean isOfIdlePack(String name) {
        String id = name.split("\\.", 2)[0];
        return !id.equals(BrandOwnRulePack.PACK)
                && enabled.stream().noneMatch(one -> one.pack().id().equals(id))
                && choice(id).map(BrandPackSettings::enabled).orElse(true);
    }

    public List<PackDescription> notSwitchedOff() {
        return installed.stream()
                .filter(pack ->
                        choice(pack.id()).map(BrandPackSettings::enabled).orElse(true))
                .toList();
    }

    public BrandOwnRulePack own() {
        return own;
    }

    /** The fields whose values a product can take. */
    public List<PackFieldSet> productFields() {
        return withOwn(notSwitchedOff().stream(), PackDescription::productFields);
    }

    public List<PackFieldSet> lotFields() {
        return withOwn(enabled.stream().map(EnabledPack::pack), PackDescription::lotFields);
    }

    private List<PackFieldSet> withOwn(Stream<PackDescription> packs, Function<PackDescription, PackFieldSet> fields) {
        return Stream.concat(packs, Stream.of(own.inputs()))
                .map(fields)
                .filter(set -> !set.attributes().isEmpty())
                .toList();
    }

    /** The field of any installed pack or of the brand with this name, also if it takes no new values. */
    public Optional<PackField> field(String name) {
        Stream<PackDescription> packs = name.startsWith(BrandOwnRulePack.PACK + ".")
                ? Stream.of(own.description())
                : installed.stream().filter(pack -> pack.owns(name));
        return packs.flatMap(pack -> pack.allFields().fields().stream())
                .filter(field -> field.name().equals(name))
                .findFirst();
    }
}
