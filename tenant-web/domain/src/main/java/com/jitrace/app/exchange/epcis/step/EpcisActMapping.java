package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.Optional;
import java.util.Set;

/** The acts that events can mean. */
final class EpcisActMapping {

    private EpcisActMapping() {}

    static Optional<AuthorisableAct> of(EpcisEvent event) {
        return switch (event.word("type") + " " + event.word("action")) {
            case "AggregationEvent ADD" ->
                Optional.of(
                        event.word("bizStep").equals("shipping")
                                        && !event.values("destinationList").isEmpty()
                                ? AuthorisableAct.SHIP
                                : AuthorisableAct.PACK);
            case "AggregationEvent OBSERVE" ->
                ofBizStep(event)
                        .filter(Set.of(
                                AuthorisableAct.SHIP,
                                AuthorisableAct.RECEIVE,
                                AuthorisableAct.RETURN,
                                AuthorisableAct.CORRECT)::contains);
            case "AggregationEvent DELETE" -> Optional.of(AuthorisableAct.UNPACK);
            case "AssociationEvent ADD" -> Optional.of(AuthorisableAct.ASSEMBLE);
            case "AssociationEvent DELETE" -> Optional.of(AuthorisableAct.DISASSEMBLE);
            case "ObjectEvent ADD" ->
                event.word("bizStep").equals("commissioning") ? Optional.of(AuthorisableAct.RELEASE) : Optional.empty();
            case "ObjectEvent OBSERVE", "ObjectEvent DELETE" -> ofBizStep(event);
            default -> Optional.empty();
        };
    }

    private static Optional<AuthorisableAct> ofBizStep(EpcisEvent event) {
        String disposition = event.word("disposition");
        return switch (event.word("bizStep")) {
            case "shipping" -> Optional.of(AuthorisableAct.SHIP);
            case "receiving" ->
                Optional.of(disposition.equals("returned") ? AuthorisableAct.RETURN : AuthorisableAct.RECEIVE);
            case "retail_selling", "dispensing" ->
                disposition.equals("partially_dispensed") ? Optional.empty() : Optional.of(AuthorisableAct.SELL);
            case "void_shipping" -> Optional.of(AuthorisableAct.CORRECT);
            case "decommissioning", "sampling" ->
                Optional.of(disposition.equals("destroyed") ? AuthorisableAct.DESTROY : AuthorisableAct.CANCEL);
            case "destroying" -> Optional.of(AuthorisableAct.DESTROY);
            default -> event.packStep().isEmpty() ? Optional.empty() : Optional.of(AuthorisableAct.OBSERVE);
        };
    }

    static boolean isAtBench(AuthorisableAct act) {
        return act == AuthorisableAct.ASSEMBLE || act == AuthorisableAct.DISASSEMBLE || act == AuthorisableAct.DESTROY;
    }

    /** Whether a use case of its own records it, one event at a time. */
    static boolean isRecordedAlone(AuthorisableAct act) {
        return isAtBench(act) || act == AuthorisableAct.CORRECT;
    }

    /** Whether one organisation may be able to do this to an item right after the other act. */
    static boolean canFollow(AuthorisableAct act, AuthorisableAct before) {
        return switch (before) {
            case SHIP, DESTROY -> act == AuthorisableAct.CORRECT;
            case SELL ->
                Set.of(
                                AuthorisableAct.RETURN,
                                AuthorisableAct.OBSERVE,
                                AuthorisableAct.ASSEMBLE,
                                AuthorisableAct.DISASSEMBLE)
                        .contains(act);
            case CORRECT, OBSERVE -> true;
            default ->
                act != AuthorisableAct.RELEASE && act != AuthorisableAct.RECEIVE && act != AuthorisableAct.RETURN;
        };
    }
}
