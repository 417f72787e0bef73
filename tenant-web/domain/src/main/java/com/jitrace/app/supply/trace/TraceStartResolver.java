package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the start of a trace from a user's text. Goods that the organisation may not see give the same empty answer as goods that do not exist. */
@ApplicationScoped
class TraceStartResolver {

    private static final Pattern NAME = Pattern.compile("([0-9A-Z]{5})/([0-9]{1,8})");
    private static final Pattern BATCH = Pattern.compile("[0-9A-Z]{5}");

    private final Databases databases;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final NumberedLotFinder numberedLotFinder;

    @Inject
    TraceStartResolver(
            Databases databases,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            NumberedLotFinder numberedLotFinder) {
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.readModelQueries = readModelQueries;
        this.numberedLotFinder = numberedLotFinder;
    }

    /**
     * An item by its code, link or name (7F3KQ/11, 7F3KQ no. 12), items by their range, a batch by its reference, a lot by its number or id, or goods
     * by the serial in their maker's records. Empty also if a number needs a choice among {@link #ambiguousLots}.
     */
    Optional<TraceOrigin> find(OrganisationId self, String typed) {
        String text = typed.trim();

        Optional<IssuedItem> located = codeLookup.read(self, text).flatMap(codeLookup::locate);
        // a short serial can equal the label of a lot, which must not be hidden from a trace
        boolean mayBeLot = ScannedLabelText.code(text).isEmpty();
        return databases.inTransaction(
                self,
                () -> located.flatMap(item -> (mayBeLot
                                        ? unambiguous(text, numberedLotFinder.own(text))
                                        : Optional.<TraceOrigin>empty())
                                .or(() -> item(item.ref(), item.index())))
                        .or(() -> named(text))
                        .or(() -> batch(text))
                        .or(() -> lotOrRange(text)));
    }

    /** Each lot that a number, id or choice means; none if it fits no lot, or needs a choice. */
    List<TraceOrigin> lots(OrganisationId self, String typed) {
        boolean all = typed.trim().startsWith(NumberedLotFinder.ALL);
        String text = typed.trim().substring(all ? NumberedLotFinder.ALL.length() : 0);
        List<NumberedLotFinder.Lot> lots = databases.inTransaction(self, () -> numberedLotFinder.find(text));
        return !all && NumberedLotFinder.areAmbiguous(lots)
                ? List.of()
                : lots.stream()
                        .flatMap(lot -> joined(text, List.of(lot)).stream())
                        .toList();
    }

    /** The lots among which the user must choose; empty if the text fits at most one maker's. */
    List<NumberedLotFinder.Lot> ambiguousLots(OrganisationId self, String typed) {
        List<NumberedLotFinder.Lot> lots = databases.inTransaction(self, () -> numberedLotFinder.find(typed.trim()));
        return NumberedLotFinder.areAmbiguous(lots) ? lots : List.of();
    }

    /** The lots that a trace of this number joins, if one of them is on the chain and can still get more goods; otherwise none. */
    List<NumberedLotFinder.Lot> joinedLots(OrganisationId self, String typed) {
        String text = typed.trim().replaceFirst("^" + NumberedLotFinder.ALL, "");
        List<NumberedLotFinder.Lot> lots = databases.inTransaction(self, () -> numberedLotFinder.find(text));
        return lots.size() > 1 && lots.stream().anyMatch(lot -> !lot.id().isEmpty()) ? lots : List.of();
    }

    private Optional<TraceOrigin> lotOrRange(String text) {
        List<NumberedLotFinder.Lot> lots = numberedLotFinder.find(text);
        return lots.isEmpty() ? all(text).or(() -> numbered(text)) : unambiguous(text, lots);
    }

    private Optional<TraceOrigin> named(String text) {
        Matcher name = NAME.matcher(text);
        return name.matches() ? item(new BatchRef(name.group(1)), Integer.parseInt(name.group(2))) : Optional.empty();
    }

    /** Tried last, because a lot can be called "SEALS 7". */
    private Optional<TraceOrigin> numbered(String text) {
        return ItemNumberRange.read(text).flatMap(some -> ofNumbers(text, some));
    }

    private Optional<TraceOrigin> ofNumbers(String title, ItemNumberRange some) {
        if (some.isOne()) {
            return item(some.ref(), some.first());
        }
        ItemSet items = numberedLotFinder.visible(List.of(new ItemNumberRange(some.ref(), some.first(), some.last())));
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of(new TraceOrigin(title, "", TraceOrigin.of(items).items()));
    }

    private Optional<TraceOrigin> item(BatchRef ref, int index) {
        ItemState state = readModelQueries.state(ref, index);
        return state.status().isEmpty()
                ? Optional.empty()
                : Optional.of(new TraceOrigin(ref + "/" + index, "", List.of(new ItemNumberRange(ref, index, index))));
    }

    private Optional<TraceOrigin> batch(String text) {
        if (!BATCH.matcher(text).matches()) {
            return Optional.empty();
        }
        return readModelQueries
                .batch(new BatchRef(text))
                .map(batch -> new TraceOrigin(text, "", List.of(whole(batch))));
    }

    private static ItemNumberRange whole(CertifiedBatch batch) {
        return new ItemNumberRange(batch.ref(), 0, batch.count() - 1);
    }

    /** Empty if the number fits no lot, or needs a choice. */
    private static Optional<TraceOrigin> unambiguous(String title, List<NumberedLotFinder.Lot> lots) {
        return NumberedLotFinder.areAmbiguous(lots) ? Optional.empty() : joined(title, lots);
    }

    private Optional<TraceOrigin> all(String text) {
        return text.startsWith(NumberedLotFinder.ALL)
                ? Optional.of(numberedLotFinder.find(text.substring(NumberedLotFinder.ALL.length())))
                        .filter(NumberedLotFinder::canBeJoined)
                        .flatMap(lots -> joined(text, lots))
                : Optional.empty();
    }

    private static Optional<TraceOrigin> joined(String title, List<NumberedLotFinder.Lot> lots) {
        ItemSet items = lots.stream().map(NumberedLotFinder.Lot::items).reduce(ItemSet.NONE, ItemSet::or);
        return lots.isEmpty()
                ? Optional.empty()
                : Optional.of(new TraceOrigin(
                        title,
                        lots.size() == 1 ? lots.getFirst().id() : "",
                        TraceOrigin.of(items).items()));
    }
}
