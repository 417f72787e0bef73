package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the commissionings that replace one which is declared wrong, and give its released items another lot. The items then change their lot wherever
 * they are, as in the console; their release is not taken back.
 */
final class LotCorrectionFinder {
    private final EpcisMappingContext context;
    private final Map<Integer, ValidatedEpcisEvent> events;

    /** The place of the event that commissions each item, among those that are not declared wrong. */
    private final Map<IssuedItem, Integer> commissionings = new HashMap<>();

    private final Set<Integer> answeredDeclarations = new HashSet<>();

    /** By the place of each corrective event, whether its lot is another. */
    private final Map<Integer, Boolean> corrective = new HashMap<>();

    /** @param earlier the declarations of earlier documents */
    LotCorrectionFinder(
            EpcisMappingContext context,
            Map<Integer, ValidatedEpcisEvent> events,
            EpcisDocumentOutline outline,
            List<ValidatedEpcisEvent> earlier) {
        this.context = context;
        this.events = events;
        if (earlier.isEmpty() && events.values().stream().noneMatch(ValidatedEpcisEvent::declaresError)) {
            return;
        }
        outline.commissioned.forEach((place, epcs) -> items(epcs).forEach(item -> commissionings.put(item, place)));
        events.forEach((place, event) -> {
            if (event.declaresError() && answer(event.event(), true)) {
                answeredDeclarations.add(place);
            }
        });
        earlier.forEach(event -> answer(event.event(), false));
    }

    private boolean answer(EpcisEvent wrong, boolean inThisDocument) {
        Set<IssuedItem> items = items(wrong);
        if (!EpcisActMapping.of(wrong).equals(Optional.of(AuthorisableAct.RELEASE))
                || items.isEmpty()
                || (inThisDocument && !commissionings.keySet().containsAll(items))) {
            return false;
        }
        Map<Integer, Boolean> found = new HashMap<>();
        for (int place : items.stream()
                .flatMap(item -> Stream.ofNullable(commissionings.get(item)))
                .collect(Collectors.toSet())) {
            ValidatedEpcisEvent kept = Objects.requireNonNull(events.get(place));
            EpcisEvent right = kept.event();
            boolean belongs = inThisDocument
                    || right.time() == wrong.time()
                    || wrong.texts("errorDeclaration/correctiveEventIDs").contains(kept.id());
            if (!belongs
                    || lot(right).isEmpty()
                    || !items(right).stream().allMatch(this::isOwnAndReleased)
                    || !items.containsAll(items(right))) {
                return false;
            }
            found.put(place, !lot(right).equalsIgnoreCase(lot(wrong)));
        }
        if (found.containsValue(true)) {
            corrective.putAll(found);
        }
        return found.containsValue(true);
    }

    /** Only a brand names a lot later. Its packer takes the release back, while that is possible. */
    private boolean isOwnAndReleased(IssuedItem item) {
        return item.brand().equals(context.self())
                && !context.states().apply(item).status().equals(ItemState.ISSUED);
    }

    /** Whether the corrective events do all that the declaration at this place asks for. */
    boolean answers(int place) {
        return answeredDeclarations.contains(place);
    }

    /** Plans a corrective event; false for any other. */
    boolean map(EpcisEventMapping mapping) {
        Boolean changes = corrective.get(mapping.place());
        if (changes == null) {
            return false;
        } else if (changes) {
            Set<IssuedItem> items = items(mapping.event());
            new EpcisStepBuilder(mapping, new DocumentPackingTracker.Contents(items, Set.of()), items)
                    .add(AuthorisableAct.CORRECT, EpcisEventStep.TO_LOT + lot(mapping.event()));
        } else {
            mapping.note(NoMovementReason.ALREADY_RECORDED);
        }
        return true;
    }

    private static String lot(EpcisEvent event) {
        return LotRepository.tidy(event.masterData("lotNumber"));
    }

    private Set<IssuedItem> items(EpcisEvent event) {
        return items(event.epcs(List.of("epcList")));
    }

    private Set<IssuedItem> items(Collection<String> epcs) {
        return epcs.stream()
                .flatMap(epc -> context.goods().item(epc).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
