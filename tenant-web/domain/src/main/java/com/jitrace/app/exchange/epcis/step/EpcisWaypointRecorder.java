package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.despatch.DespatchQueries;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.transport.AddedWaypoints;
import com.jitrace.app.goods.transport.ReportedPosition;
import com.jitrace.app.goods.transport.Waypoint;
import com.jitrace.app.goods.transport.WaypointService;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the events of goods on their way that have {@linkplain EpcisPositionReader positions} into waypoints. Taking the same events again adds nothing. */
@ApplicationScoped
class EpcisWaypointRecorder {
    private static final Set<String> STEPS =
            Set.of("loading", "departing", "transporting", "arriving", "unloading", "sensor_reporting");

    /** The goods of one event travel together, so some of them are enough to find the transport. */
    private static final int EPCS_MAX = 200;

    private record NamedByEvent(List<String> epcs, List<String> transactions) {}

    private record Placed(int place, ReportedPosition position) {}

    private final UnitOfWork unitOfWork;
    private final CodeLookup codeLookup;
    private final WaypointService waypointService;

    @Inject
    EpcisWaypointRecorder(UnitOfWork unitOfWork, CodeLookup codeLookup, WaypointService waypointService) {
        this.unitOfWork = unitOfWork;
        this.codeLookup = codeLookup;
        this.waypointService = waypointService;
    }

    /** Returns a note or a warning for each such event. */
    List<EpcisEventFault> add(Map<Integer, ValidatedEpcisEvent> events) {
        List<EpcisEventFault> remarks = new ArrayList<>();
        Map<NamedByEvent, List<Placed>> byGoods = new LinkedHashMap<>();
        events.forEach((place, kept) -> {
            EpcisEvent event = kept.event();
            if (STEPS.contains(event.word("bizStep")) && !event.declaresError()) {
                NamedByEvent named = new NamedByEvent(
                        event.epcs(EpcisEvent.EPC_FIELDS).stream()
                                .limit(EPCS_MAX)
                                .toList(),
                        event.texts("bizTransactionList/bizTransaction"));
                for (ReportedPosition position : EpcisPositionReader.of(event)) {
                    position.unreadable()
                            .ifPresentOrElse(
                                    why -> remarks.add(warning(place, why)),
                                    () -> byGoods.computeIfAbsent(named, first -> new ArrayList<>())
                                            .add(new Placed(place, position)));
                }
            }
        });
        byGoods.forEach((named, placed) -> remarks.addAll(add(named, placed)));
        return remarks.stream().distinct().toList();
    }

    private List<EpcisEventFault> add(NamedByEvent named, List<Placed> placed) {
        // the account may have been disabled since it sent the document
        List<AddedWaypoints> results = DespatchQueries.TRADERS.stream().anyMatch(unitOfWork.user()::has)
                ? waypointService.addToLoad(
                        load(named), placed.stream().map(Placed::position).toList(), Waypoint.WaypointSource.EPCIS)
                : List.of();
        return IntStream.range(0, placed.size())
                .mapToObj(index -> {
                    List<LocalisableMessage> refusals = results.stream()
                            .flatMap(one -> Stream.ofNullable(one.refused().get(index)))
                            .toList();
                    int place = placed.get(index).place();
                    return refusals.size() < results.size()
                            ? NoMovementReason.WAYPOINT.of(place)
                            : warning(
                                    place,
                                    refusals.isEmpty()
                                            ? LocalisableMessage.of("waypoint.no-transport")
                                            : refusals.getFirst());
                })
                .toList();
    }

    /** A tracking number is the last part of a business transaction, an SSCC, a GINC or a GSIN. */
    private WaypointService.NamedLoad load(NamedByEvent named) {
        Stream<String> numbers = Stream.concat(
                named.transactions().stream()
                        .map(uri -> uri.substring(Math.max(uri.lastIndexOf(':'), uri.lastIndexOf('/')) + 1)),
                named.epcs().stream()
                        .flatMap(epc -> Stream.of("00", "401", "402").map(key -> Epc.part(epc, key))));
        List<ItemNumberRange> items =
                codeLookup
                        .locate(codeLookup
                                .read(unitOfWork.user().organisation(), named.epcs())
                                .values())
                        .values()
                        .stream()
                        .map(item -> new ItemNumberRange(item.ref(), item.index(), item.index()))
                        .toList();
        return new WaypointService.NamedLoad(
                filled(numbers),
                ItemSet.of(items),
                filled(named.epcs().stream().map(DocumentEpcResolver::label).map(AsciiColumn::searchValue)));
    }

    private static Set<String> filled(Stream<String> texts) {
        return texts.filter(text -> !text.isBlank()).collect(Collectors.toSet());
    }

    private static EpcisEventFault warning(int place, LocalisableMessage why) {
        return new EpcisEventFault(
                place,
                why.key(),
                "The event is stored, but a position of it gives no waypoint. " + why.in(Texts.in(Language.ENGLISH)));
    }
}
