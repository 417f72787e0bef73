package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.FlowAccount;
import com.jitrace.app.sync.readmodel.OpenedItem;
import com.jitrace.app.text.IndexSpan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Books what one block does to goods as flows from one account to another, and writes each changed row once.
 *
 * <p>An opened item has left the trade: it counts as sold by the party that had it. Only a record that is dated before the opening still moves it,
 * so a dealer keeps its openings when its stock is taken back, and a shipment that is recorded late brings them to the right dealer.
 */
final class GoodsFlowProjector {
    private record Flow(long quarterHour, BatchRef ref, String source, String target, String place) {}

    /**
     * How a change is booked.
     *
     * @param at when it happened, milliseconds since 1970
     * @param undoes whether it takes back a record of that time, which then counts as never made
     */
    record Booking(long at, boolean undoes) {}

    private final Map<Flow, Integer> flows = new LinkedHashMap<>();
    private final ProjectionRepository projectionRepository;
    private final OpenedItemBuffer openedItems;

    GoodsFlowProjector(ProjectionRepository projectionRepository) {
        this.projectionRepository = projectionRepository;
        this.openedItems = new OpenedItemBuffer(projectionRepository);
    }

    int countOpened(BatchRef ref, IndexSpan span) {
        return openedItems.within(ref, span).size();
    }

    void changed(BatchRef ref, IndexSpan span, BookPosition before, BookPosition after, Booking booking) {
        if (before.equals(after)) {
            return;
        }
        List<OpenedItem> opened = openedItems.within(ref, span);
        book(ref, before, after, booking, span.count() - opened.size());
        for (OpenedItem item : opened) {
            if (booking.at() < item.openedAt() && !after.equals(BookPosition.OUTSIDE)) {
                book(ref, BookPosition.of(item), after, booking, 1);
                bookOpening(item, -1);
                keepOpening(ref, item.itemIndex(), item.openedAt(), item.place(), after);
            }
        }
    }

    /** Books items that went from one partner to another through the brand's hands as if they had gone directly. */
    void bypass(BatchRef ref, IndexSpan span, PartyId from, PartyId brand, String to, Booking booking) {
        long at = booking.at();
        int items = span.count();
        items -= (int) openedItems.within(ref, span).stream()
                .filter(item -> item.openedAt() <= at)
                .count();
        items *= booking.undoes() ? -1 : 1;
        add(at, ref, from, brand.value(), "", -items);
        add(at, ref, brand, to, "", -items);
        add(at, ref, from, to, "", items);
    }

    /** False if the item was opened already, or is not in trade. */
    boolean open(BatchRef ref, int index, BookPosition position, String place, long at) {
        if (position.equals(BookPosition.OUTSIDE)
                || openedItems.find(ref, index).isPresent()) {
            return false;
        }
        keepOpening(ref, index, at, place, position);
        return true;
    }

    /** False if the item was not opened. What was recorded for it since then counts from now. */
    boolean withdrawOpening(BatchRef ref, int index, BookPosition position, long at) {
        Optional<OpenedItem> opened = openedItems.find(ref, index);
        opened.ifPresent(item -> {
            bookOpening(item, -1);
            openedItems.remove(item);
            move(ref, BookPosition.of(item), position, at, 1);
        });
        return opened.isPresent();
    }

    Set<BatchRef> refs() {
        return flows.keySet().stream().map(Flow::ref).collect(Collectors.toSet());
    }

    /** @param products of the organisation's own batches; of other brands' goods it knows too little to book shipments */
    void write(Map<BatchRef, ProductId> products) {
        List<List<?>> rows = new ArrayList<>();
        flows.forEach((flow, items) -> {
            if (items != 0 && (FlowAccount.OF_BUYERS.contains(flow.target()) || products.containsKey(flow.ref()))) {
                rows.add(List.of(
                        flow.quarterHour(),
                        flow.ref().value(),
                        flow.source(),
                        flow.target(),
                        flow.place(),
                        products.getOrDefault(flow.ref(), ProductId.NONE).value(),
                        items));
            }
        });
        projectionRepository.addFlows(rows);
        openedItems.write();
    }

    private void keepOpening(BatchRef ref, int index, long at, String place, BookPosition position) {
        OpenedItem item = new OpenedItem(ref, index, at, place, position.party(), position.sold(), position.region());
        openedItems.put(item);
        bookOpening(item, 1);
    }

    private void bookOpening(OpenedItem item, int sign) {
        String account = item.sold() ? FlowAccount.OPENED_AFTER_SALE : FlowAccount.OPENED;
        add(item.openedAt(), item.ref(), item.party(), account, item.place(), sign);
    }

    private void book(BatchRef ref, BookPosition before, BookPosition after, Booking booking, int items) {
        if (booking.undoes()) {
            move(ref, after, before, booking.at(), -items);
        } else {
            move(ref, before, after, booking.at(), items);
        }
    }

    private void move(BatchRef ref, BookPosition from, BookPosition to, long at, int items) {
        if (to.equals(BookPosition.OUTSIDE) || (from.sold() && to.sold())) {
            return;
        }
        if (from.sold()) {
            add(at, ref, from.party(), FlowAccount.SOLD, from.region(), -items);
        }
        if (to.sold()) {
            add(at, ref, to.party(), FlowAccount.SOLD, to.region(), items);
        }
        if (from.equals(BookPosition.OUTSIDE) || from.party().equals(to.party())) {
            return;
        }
        if (to.sold()) {
            // the brand has taken the goods back only to record their sale
            add(at, ref, to.party(), from.party().value(), "", -items);
        } else {
            add(at, ref, from.party(), to.party().value(), "", items);
        }
    }

    private void add(long at, BatchRef ref, PartyId source, String target, String place, int items) {
        flows.merge(new Flow(FlowAccount.quarterHour(at), ref, source.value(), target, place), items, Integer::sum);
    }
}
