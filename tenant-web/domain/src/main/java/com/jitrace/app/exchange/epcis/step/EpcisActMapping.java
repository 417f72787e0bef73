package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.chain.entry.AuthorisedAct;
import java.util.Optional;
import java.util.Set;

/** The acts that events can mean. */
final class EpcisActMapping {

    private EpcisActMapping() {}

    static Optional<AuthorisedAct> of(EpcisEvent event) {
        return switch (event.word("type") + " " + event.word("action")) {
            case "AggregationEvent ADD" ->
                Optional.of(
                        event.word("bizStep").equals("shipping")
                                        && !event.values("destinationList").isEmpty()
                                ? AuthorisedAct.SHIP
                                : AuthorisedAct.PACK);
            case "AggregationEvent OBSERVE" ->
                ofBizStep(event)
                        .filter(
                                Set.of(
                                        AuthorisedAct.SHIP,
                                        AuthorisedAct.RECEIVE,
                                        AuthorisedAct.RETURN,
                                        AuthorisedAct.CORRECT)::contains);
            case "AggregationEvent DELETE" -> Optional.of(AuthorisedAct.UNPACK);
            case "AssociationEvent ADD" -> Optional.of(AuthorisedAct.ASSEMBLE);
            case "AssociationEvent DELETE" -> Optional.of(AuthorisedAct.DISASSEMBLE);
            case "ObjectEvent ADD" ->
                event.word("bizStep").equals("commissioning") ? Optional.of(AuthorisedAct.RELEASE) : Optional.empty();
            case "ObjectEvent OBSERVE", "ObjectEvent DELETE" -> ofBizStep(event);
            default -> Optional.empty();
        };
    }

    private static Optional<AuthorisedAct> ofBizStep(EpcisEvent event) {
        String disposition = event.word("disposition");
        return switch (event.word("bizStep")) {
            case "shipping" -> Optional.of(AuthorisedAct.SHIP);
            case "receiving" ->
                Optional.of(disposition.equals("returned") ? AuthorisedAct.RETURN : AuthorisedAct.RECEIVE);
            case "retail_selling", "dispensing" ->
                disposition.equals("partially_dispensed") ? Optional.empty() : Optional.of(AuthorisedAct.SELL);
            case "void_shipping" -> Optional.of(AuthorisedAct.CORRECT);
            case "decommissioning", "sampling" ->
                Optional.of(disposition.equals("destroyed") ? AuthorisedAct.DESTROY : AuthorisedAct.CANCEL);
            case "destroying" -> Optional.of(AuthorisedAct.DESTROY);
            default -> event.packStep().isEmpty() ? Optional.empty() : Optional.of(AuthorisedAct.OBSERVE);
        };
    }

    static boolean isAtBench(AuthorisedAct act) {
        return act == AuthorisedAct.ASSEMBLE || act == AuthorisedAct.DISASSEMBLE || act == AuthorisedAct.DESTROY;
    }

    /** Whether a use case of its own records it, one event at a time. */
    static boolean isRecordedAlone(AuthorisedAct act) {
        return isAtBench(act) || act == AuthorisedAct.CORRECT;
    }

    /** Whether one organisation may be able to do this to an item right after the other act. */
    static boolean canFollow(AuthorisedAct act, AuthorisedAct before) {
        return switch (before) {
            case SHIP, DESTROY -> act == AuthorisedAct.CORRECT;
            case SELL ->
                Set.of(AuthorisedAct.RETURN, AuthorisedAct.OBSERVE, AuthorisedAct.ASSEMBLE, AuthorisedAct.DISASSEMBLE)
                        .contains(act);
            case CORRECT, OBSERVE -> true;
            default -> act != AuthorisedAct.RELEASE && act != AuthorisedAct.RECEIVE && act != AuthorisedAct.RETURN;
        };
    }
}
