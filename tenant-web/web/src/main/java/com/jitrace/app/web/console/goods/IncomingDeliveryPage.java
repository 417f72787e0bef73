package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.delivery.DeliveryComparison;
import com.jitrace.app.goods.delivery.DeliveryDiscrepancy;
import com.jitrace.app.goods.delivery.DeliveryReceiptService;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.web.console.form.ItemNumberIndexConverter;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Receives a delivery: count it, see what is missing, surplus or unknown, and receive the rest. */
@Named
@RequestScoped
public class IncomingDeliveryPage {
    private final DeliveryReceiptService deliveryReceiptService;
    private final ConsolePageContext consolePageContext;

    @Inject
    private MovementResultMessages movementResultMessages;

    @Inject
    private LastUserPlaceService lastUserPlaceService;

    private String codes = "";
    private String despatch = "";
    private String damaged = "";
    private String missing = "";
    private final PlaceForm place = new PlaceForm();
    private boolean observe;
    private @Nullable DeliveryComparison comparison;

    @Inject
    IncomingDeliveryPage(DeliveryReceiptService deliveryReceiptService, ConsolePageContext consolePageContext) {
        this.deliveryReceiptService = deliveryReceiptService;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        despatch = consolePageContext.parameter("despatch");
        lastUserPlaceService
                .last()
                .ifPresent(last -> place.show(last, consolePageContext.text().language()));
    }

    public record Row(String kind, String subject, int items) {}

    /** Compares the scanned pieces, and fills in the missing ones so that the user sees what will be reported to the sender. */
    public @Nullable String compare() {
        comparison = deliveryReceiptService
                .compare(typed(), lines(damaged), despatch)
                .orElse(null);
        if (comparison == null) {
            return consolePageContext.refuseAt(
                    "despatch", DeliveryReceiptService.UNKNOWN_DESPATCH.sentence(consolePageContext.text()));
        }
        missing = comparison.differences().stream()
                .filter(one -> one.kind() == DeliveryComparison.Kind.MISSING)
                .map(one -> ItemNumberIndexConverter.forPeople(one.subject()))
                .collect(Collectors.joining("\n"));
        return null;
    }

    public @Nullable String receive() {
        if (place.unread()) {
            return movementResultMessages.noPlace(place);
        }
        place.where().ifPresent(lastUserPlaceService::keep);
        DeliveryReceiptService.Count count =
                new DeliveryReceiptService.Count(typed(), lines(damaged), lines(missing), observe, despatch);
        DeliveryReceiptService.Receipt receipt = deliveryReceiptService.receive(count, place.where());
        if (receipt instanceof DeliveryReceiptService.Received received) {
            if (!despatch.isBlank()) {
                return consolePageContext.go("despatches", "despatch.counted", received.items());
            }
            return received.reported() == 0
                    ? consolePageContext.go("incoming", "goods.recorded.receive", received.items())
                    : consolePageContext.go("incoming", "delivery.received", received.items(), received.reported());
        }
        return movementResultMessages.tell(
                "incoming",
                "receive",
                new RecordingResult.NotRecorded(((DeliveryReceiptService.NotReceived) receipt).refusals()));
    }

    /** The scanned texts; scanners may put several codes into one line. */
    private List<String> typed() {
        return codes.lines()
                .flatMap(line ->
                        ItemNumberIndexConverter.isStretch(line) ? Stream.of(line) : Stream.of(line.split("[\\s,;]+")))
                .filter(one -> !one.isBlank())
                .map(ItemNumberIndexConverter::fromPeople)
                .toList();
    }

    /** Reads one text from each line: a code, a case's number, or items of a batch counted from 1. */
    private static List<String> lines(String text) {
        return text.lines()
                .flatMap(line -> Stream.of(line.split("[,;]")))
                .filter(one -> !one.isBlank())
                .map(ItemNumberIndexConverter::fromPeople)
                .toList();
    }

    public boolean isCompared() {
        return comparison != null;
    }

    public int there() {
        return comparison == null ? 0 : comparison.count();
    }

    public List<Row> differences() {
        return comparison == null
                ? List.of()
                : comparison.differences().stream()
                        .map(one -> new Row(
                                consolePageContext.say(
                                        "difference." + one.kind().name()),
                                subject(one.subject()),
                                one.items()))
                        .toList();
    }

    /** The subject of a difference, with items counted from 1. */
    public String subject(String subject) {
        return ItemNumberIndexConverter.forPeople(subject);
    }

    public List<DeliveryDiscrepancy> kept() {
        return deliveryReceiptService.discrepancies();
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = codes == null ? "" : codes;
    }

    public String getDamaged() {
        return damaged;
    }

    public void setDamaged(@Nullable String damaged) {
        this.damaged = damaged == null ? "" : damaged;
    }

    public String getMissing() {
        return missing;
    }

    public void setMissing(@Nullable String missing) {
        this.missing = missing == null ? "" : missing;
    }

    public PlaceForm getPlace() {
        return place;
    }

    public boolean isObserve() {
        return observe;
    }

    public void setObserve(boolean observe) {
        this.observe = observe;
    }

    public String getDespatch() {
        return despatch;
    }

    public void setDespatch(@Nullable String despatch) {
        this.despatch = despatch == null ? "" : despatch;
    }
}
