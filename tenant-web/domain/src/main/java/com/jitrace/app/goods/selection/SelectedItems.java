package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The items of a selection, grouped by the brand that issued them. */
public final class SelectedItems {

    private static final int KEYBOARD_HINTS_MAX = 20;
    private static final Pattern UNIT = Pattern.compile("[0-9a-fA-F]{32}");

    /** One brand's share of the selection. */
    record OfBrand(List<BatchItems> items, Set<ProductId> products, int count) {}

    private final Map<OrganisationId, Map<BatchRef, TreeSet<Integer>>> indices =
            new TreeMap<>(java.util.Comparator.comparing(OrganisationId::value));
    private final Map<OrganisationId, Map<BatchRef, IndexRanges>> ranges =
            new TreeMap<>(java.util.Comparator.comparing(OrganisationId::value));
    private final Map<OrganisationId, Set<ProductId>> products =
            new TreeMap<>(java.util.Comparator.comparing(OrganisationId::value));
    private final List<MovementRefusal> refusals = new ArrayList<>();

    private SelectedItems() {}

    public static SelectedItems of(
            GoodsSelection selection, OrganisationId self, AccessCheckedCodeResolver accessCheckedCodeResolver) {
        SelectedItems selected = new SelectedItems();
        switch (selection) {
            case GoodsSelection.Codes codes -> selected.addCodes(codes.typed(), self, accessCheckedCodeResolver);
            case GoodsSelection.Found found -> found.items().forEach(selected::addItem);
            case GoodsSelection.OfRanges some -> selected.addItems(some.items(), self, accessCheckedCodeResolver);
            case GoodsSelection.Range range -> selected.addRange(range, self, accessCheckedCodeResolver);
            case GoodsSelection.OfUnit unit -> {
                // it names no item
            }
        }
        return selected;
    }

    private void addCodes(
            List<String> typed, OrganisationId self, AccessCheckedCodeResolver accessCheckedCodeResolver) {
        if (typed.isEmpty()) {
            refusals.add(new MovementRefusal("", "capture.no-items"));
        }
        if (typed.size() > GoodsSelection.Codes.CODES_MAX) {
            refusals.add(new MovementRefusal("", "capture.too-many-items"));
            return;
        }
        List<Code> read = new ArrayList<>();
        for (String text : typed) {
            if (isUnit(text)) {
                continue;
            }
            Optional<Code> code = ScannedLabelText.code(text);
            code.ifPresentOrElse(
                    read::add,
                    () -> refusals.add(new MovementRefusal(
                            text,
                            Sscc.isMeant(text)
                                    ? "capture.sscc-check"
                                    : mistyped(text, self, accessCheckedCodeResolver))));
        }
        Map<Code, IssuedItem> located = accessCheckedCodeResolver.locate(self, read);
        for (Code code : read) {
            IssuedItem item = located.get(code);
            if (item == null) {
                refusals.add(new MovementRefusal(code.value(), "capture.unknown-code"));
            } else {
                addItem(item);
            }
        }
        List<MovementRefusal> explained = accessCheckedCodeResolver.explained(self, refusals);
        refusals.clear();
        refusals.addAll(explained);
    }

    private void addItem(IssuedItem item) {
        indices.computeIfAbsent(item.brand(), brand -> new TreeMap<>())
                .computeIfAbsent(item.ref(), ref -> new TreeSet<>())
                .add(item.index());
        products.computeIfAbsent(item.brand(), brand -> new TreeSet<>()).add(item.productId());
    }

    /**
     * Whether the text names a unit. Test this before reading an item's code: some SSCCs happen to have the check symbol of a code, but no code
     * consists of two zeros and 18 digits.
     */
    public static boolean isUnit(String text) {
        return Sscc.read(text).isPresent() || UNIT.matcher(text.trim()).matches();
    }

    private String mistyped(String text, OrganisationId self, AccessCheckedCodeResolver accessCheckedCodeResolver) {
        if (ScannedLabelText.hasSeveral(text)) {
            return "capture.several-labels";
        }
        if (ScannedLabelText.printed(text)
                .filter(serial -> serial.hasGtin() && serial.text().length() < Code.LENGTH - 1)
                .isPresent()) {
            return "capture.unknown-code";
        }
        boolean keyboard = refusals.size() < KEYBOARD_HINTS_MAX
                && !accessCheckedCodeResolver
                        .locate(self, ScannedLabelText.onOtherKeyboards(text))
                        .isEmpty();
        return keyboard ? "capture.keyboard" : "capture.mistyped";
    }

    private void addItems(
            List<BatchItems> items, OrganisationId self, AccessCheckedCodeResolver accessCheckedCodeResolver) {
        if (items.isEmpty()) {
            refusals.add(new MovementRefusal("", "capture.no-items"));
        }
        if (items.size() > GoodsSelection.OfRanges.BATCHES_MAX) {
            refusals.add(new MovementRefusal("", "capture.too-much"));
            return;
        }
        for (BatchItems some : items) {
            accessCheckedCodeResolver
                    .findBatch(self, new BatchRef(some.batch()))
                    .ifPresentOrElse(
                            batch -> add(batch, some.ranges()),
                            () -> refusals.add(new MovementRefusal(some.batch(), "capture.unknown-batch")));
        }
    }

    private void add(IssuedBatch batch, IndexRanges items) {
        ranges.computeIfAbsent(batch.brand(), brand -> new TreeMap<>()).put(batch.ref(), items);
        products.computeIfAbsent(batch.brand(), brand -> new TreeSet<>()).add(batch.productId());
    }

    private void addRange(
            GoodsSelection.Range range, OrganisationId self, AccessCheckedCodeResolver accessCheckedCodeResolver) {
        Optional<IssuedBatch> batch = accessCheckedCodeResolver.findBatch(self, range.ref());
        if (batch.isEmpty()) {
            refusals.add(new MovementRefusal(range.ref().value(), "capture.unknown-batch"));
        } else if (range.first() < 0
                || range.last() < range.first()
                || range.last() >= batch.get().batchCount()) {
            refusals.add(new MovementRefusal(range.ref().value(), "capture.range"));
        } else {
            add(batch.get(), IndexRanges.of(range.first(), range.last()));
        }
    }

    List<MovementRefusal> refusals() {
        return refusals;
    }

    Map<OrganisationId, OfBrand> byBrand() {
        Map<OrganisationId, OfBrand> out = new TreeMap<>(java.util.Comparator.comparing(OrganisationId::value));
        products.forEach((brand, ofBrand) -> {
            Map<BatchRef, IndexRanges> all = new TreeMap<>(ranges.getOrDefault(brand, Map.of()));
            indices.getOrDefault(brand, Map.of())
                    .forEach((ref, some) -> all.put(
                            ref,
                            IndexRanges.ofIndices(
                                    some.stream().mapToInt(Integer::intValue).toArray())));
            List<BatchItems> items = all.entrySet().stream()
                    .map(e -> new BatchItems(e.getKey().value(), e.getValue()))
                    .toList();
            out.put(
                    brand,
                    new OfBrand(
                            items,
                            Set.copyOf(ofBrand),
                            items.stream().mapToInt(i -> i.ranges().count()).sum()));
        });
        return out;
    }
}
