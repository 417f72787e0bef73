package com.jitrace.app.exchange.route.goods;

import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the items and units behind codes, links and SSCCs, as far as the current user's organisation may know them. */
@ApplicationScoped
public class GoodsByCodeLookup {
    private static final int SERIAL_CHARACTERS_MIN = 10;

    public record FoundLabel(String text, GoodsSelection.Found named, OrganisationId brand, int items) {}

    /** @param found each item and unit once */
    public record FoundLabels(List<FoundLabel> found, List<IntegrationRouteFault> faults) {
        /** Rows of a list are numbered from 1 in this order. */
        public List<MovementStep> rows(BiFunction<Integer, FoundLabel, MovementStep> row) {
            return IntStream.range(0, found.size())
                    .mapToObj(index -> row.apply(index + 1, found.get(index)))
                    .toList();
        }
    }

    private final CurrentUser user;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final SelectionResolver resolver;
    private final GoodsNameQueries goodsNameQueries;

    @Inject
    GoodsByCodeLookup(
            CurrentUser user,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            SelectionResolver resolver,
            GoodsNameQueries goodsNameQueries) {
        this.user = user;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.resolver = resolver;
        this.goodsNameQueries = goodsNameQueries;
    }

    /** Whether it is a label of this platform, perhaps with a character too few or too many, rather than an ordinary lot number. */
    public static boolean isMeant(String text) {
        return Sscc.isMeant(text)
                || ScannedLabelText.hasSeveral(text)
                || ScannedLabelText.of(text).serial().matches("[0-9A-Za-z]{19,21}");
    }

    /** Those that are adopted serials or the SGTINs of cases. A short serial without its GTIN does not count, because it may be a lot number. */
    public Set<String> serialsAmong(List<String> texts) {
        return accessCheckedCodeResolver
                .translate(
                        user.required().organisation(),
                        texts.stream()
                                .filter(text -> text.length() >= SERIAL_CHARACTERS_MIN)
                                .toList())
                .keySet();
    }

    public FoundLabels find(List<String> texts) {
        OrganisationId self = user.required().organisation();
        Map<String, Code> read = accessCheckedCodeResolver.read(self, texts);
        Map<Code, IssuedItem> items = accessCheckedCodeResolver.locate(self, read.values());
        // a unit that is not found gets its fault below
        Map<String, SelectionBrandShare> units = resolver.units(
                self,
                texts.stream()
                        .filter(text -> !items.containsKey(read.get(text)))
                        .flatMap(text -> UnitLabelRepository.numberIn(text).stream())
                        .distinct()
                        .toList(),
                refusal -> {});
        Map<GoodsSelection.Found, FoundLabel> found = new LinkedHashMap<>();
        List<IntegrationRouteFault> faults = new ArrayList<>();
        for (String text : texts) {
            item(text, items.get(read.get(text)))
                    .or(() -> unit(text, units))
                    .ifPresentOrElse(
                            label -> found.putIfAbsent(label.named(), label),
                            () -> faults.add(IntegrationRouteFault.of("routes.unknown-label")
                                    .about(text)));
        }
        return new FoundLabels(List.copyOf(found.values()), faults);
    }

    private static Optional<FoundLabel> item(String text, @Nullable IssuedItem found) {
        return Optional.ofNullable(found)
                .map(item -> new FoundLabel(text, GoodsSelection.Found.of(item), item.brand(), 1));
    }

    private static Optional<FoundLabel> unit(String text, Map<String, SelectionBrandShare> units) {
        String sscc = UnitLabelRepository.numberIn(text).orElse("");
        return Optional.ofNullable(units.get(sscc))
                .map(unit -> new FoundLabel(
                        text, GoodsSelection.Found.ofUnit(sscc), unit.party().tenant(), unit.count()));
    }

    /** Call it outside transactions. */
    public List<IntegrationRouteFault> faults(FoundLabels labels, ValidatedSteps checked) {
        return checked.refusals().entrySet().stream()
                .map(row -> fault(
                        labels.found().get(row.getKey() - 1).text(),
                        row.getValue().refusal()))
                .toList();
    }

    public static List<IntegrationRouteFault> faults(RecordingResult.NotRecorded not) {
        return not.refusals().stream()
                .map(refusal -> IntegrationRouteFault.worded(
                        refusal.publicCode(), BilingualText.by(language -> refusal.sentence(Texts.in(language)))))
                .toList();
    }

    private IntegrationRouteFault fault(String text, MovementRefusal refusal) {
        Function<Texts, String> sentence = texts -> refusal.blocked()
                .map(goods -> refusal.sentence(
                        texts, text, 1, goodsNameQueries.parties().getOrDefault(goods.other(), goods.other())))
                .orElseGet(() -> refusal.sentence(texts));
        return IntegrationRouteFault.worded(refusal.publicCode(), BilingualText.by(sentence.compose(Texts::in)))
                .about(text);
    }
}
