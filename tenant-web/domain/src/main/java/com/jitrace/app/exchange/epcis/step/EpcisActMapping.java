package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.chain.entry.Act;
import java.util.Optional;
import java.util.Set;

/** The acts that events can mean. */
final class EpcisActMapping {

    private EpcisActMapping() {}

    static Optional<Act> of(EpcisEvent event) {
        return switch (event.word("type") + " " + event.word("action")) {
            case "AggregationEvent ADD" ->
                Optional.of(
                        event.word("bizStep").equals("shipping")
                                        && !event.values("destinationList").isEmpty()
                                ? Act.SHIP
                                : Act.PACK);
            case "AggregationEvent OBSERVE" ->
                ofBizStep(event).filter(Set.of(Act.SHIP, Act.RECEIVE, Act.RETURN, Act.CORRECT)::contains);
            case "AggregationEvent DELETE" -> Optional.of(Act.UNPACK);
            case "AssociationEvent ADD" -> Optional.of(Act.ASSEMBLE);
            case "AssociationEvent DELETE" -> Optional.of(Act.DISASSEMBLE);
            case "ObjectEvent ADD" ->
                event.word("bizStep").equals("commissioning") ? Optional.of(Act.RELEASE) : Optional.empty();
            case "ObjectEvent OBSERVE", "ObjectEvent DELETE" -> ofBizStep(event);
            default -> Optional.empty();
        };
    }

    private static Optional<Act> ofBizStep(EpcisEvent event) {
        String disposition = event.word("disposition");
        return switch (event.word("bizStep")) {
            case "shipping" -> Optional.of(Act.SHIP);
            case "receiving" -> Optional.of(disposition.equals("returned") ? Act.RETURN : Act.RECEIVE);
            case "retail_selling", "dispensing" ->
                disposition.equals("partially_dispensed") ? Optional.empty() : Optional.of(Act.SELL);
            case "void_shipping" -> Optional.of(Act.CORRECT);
            case "decommissioning", "sampling" ->
                Optional.of(disposition.equals("destroyed") ? Act.DESTROY : Act.CANCEL);
            case "destroying" -> Optional.of(Act.DESTROY);
            default -> event.packStep().isEmpty() ? Optional.empty() : Optional.of(Act.OBSERVE);
        };
    }

    static boolean isAtBench(Act act) {
        return act == Act.ASSEMBLE || act == Act.DISASSEMBLE || act == Act.DESTROY;
    }

    /** Whether a use case of its own records it, one event at a time. */
    static boolean isRecordedAlone(Act act) {
        return isAtBench(act) || act == Act.CORRECT;
    }

    /** Whether one organisation may be able to do this to an item right after the other act. */
    static boolean canFollow(Act act, Act before) {
        return switch (before) {
            case SHIP, DESTROY -> act == Act.CORRECT;
            case SELL ->
                Set.of(Act.RETURN, Act.OBSERVE, Act.ASSEMBLE, Act.DISASSEMBLE).contains(act);
            case CORRECT, OBSERVE -> true;
            default -> act != Act.RELEASE && act != Act.RECEIVE && act != Act.RETURN;
        };
    }
}
