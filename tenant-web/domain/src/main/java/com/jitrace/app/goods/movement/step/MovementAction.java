package com.jitrace.app.goods.movement.step;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.Optional;

/** An act with what only this act needs. */
public sealed interface MovementAction {

    /** What an authorisation must allow. */
    default AuthorisableAct act() {
        return switch (this) {
            case Release release -> AuthorisableAct.RELEASE;
            case Pack pack -> AuthorisableAct.PACK;
            case Unpack unpack -> AuthorisableAct.UNPACK;
            case Ship ship -> AuthorisableAct.SHIP;
            case Transfer transfer -> AuthorisableAct.SHIP;
            case Receive receive -> AuthorisableAct.RECEIVE;
            case Sell sell -> AuthorisableAct.SELL;
            case Supply supply -> AuthorisableAct.SELL;
            case Cancel cancel -> AuthorisableAct.CANCEL;
            case Return back -> AuthorisableAct.RETURN;
            case PackStep step -> AuthorisableAct.OBSERVE;
            case Unpredictable other -> other.recordedAs();
        };
    }

    /**
     * Whether a brand records it for a partner that records nothing, and has the goods or was sent them. A shipment then hands them on to another
     * partner, and a receipt takes them back.
     */
    default boolean forPartner() {
        return false;
    }

    /**
     * @param lot its printed label
     * @param days as the door has read them. The lot gets those that it lacks, and the step is refused if it has another expiry.
     */
    record Release(Optional<String> lot, LotDates days) implements MovementAction {
        /** @param lot or "" */
        public static Release of(String lot, LotDates days) {
            return new Release(Optional.of(lot).filter(label -> !label.isEmpty()), days);
        }
    }

    /**
     * @param unit its SSCC or id
     * @param label the number that it gets
     * @param wholeCases whether all items of a case stand for the case; otherwise packed items are refused
     */
    record Pack(String unit, Target target, Optional<UnitNumber> label, boolean wholeCases) implements MovementAction {

        public enum Target {
            KNOWN,
            /** The door has made its id. */
            NEW,
            /** An SSCC that no unit has creates one. */
            KNOWN_OR_NEW
        }

        public static Pack into(String unit) {
            return new Pack(unit, Target.KNOWN_OR_NEW, Optional.empty(), false);
        }
    }

    /** @param unit the SSCC or id of the one that directly contains the goods */
    record Unpack(String unit) implements MovementAction {}

    /** @param to the addressee's party */
    record Ship(PartyId to, DespatchAdvice advice, ShipGoodsCommand.PartialCase partialCase, boolean forPartner)
            implements MovementAction {
        public Ship(PartyId to, DespatchAdvice advice) {
            this(to, advice, false);
        }

        public Ship(PartyId to, DespatchAdvice advice, boolean forPartner) {
            this(to, advice, ShipGoodsCommand.PartialCase.PIECES, forPartner);
        }
    }

    /** To another site of the same organisation, which is the step's place. */
    record Transfer() implements MovementAction {}

    record Receive(boolean forPartner) implements MovementAction {
        public Receive() {
            this(false);
        }
    }

    record Sell(boolean forPartner) implements MovementAction {
        public Sell() {
            this(false);
        }
    }

    /**
     * What the engine makes of a shipment to a manufacturer that takes the goods under their maker's codes.
     *
     * @param party the sender's own at that manufacturer
     */
    record Supply(PartyId party, DespatchAdvice advice) implements MovementAction {}

    /** Ends the codes of released items, such as rejects and samples. */
    record Cancel() implements MovementAction {}

    record Return() implements MovementAction {}

    /**
     * @param name of an industry pack's business step, {@code pack.step}
     * @param failed whether its sender says that a test was not passed, whatever its values are
     */
    record PackStep(String name, boolean failed) implements MovementAction {
        public PackStep(String name) {
            this(name, false);
        }
    }

    /**
     * Stands for a correction or for work at the bench in a list that is only checked. Custody and packs are not asked about later steps with its
     * goods, whose state is known only once it is final.
     */
    record Unpredictable(AuthorisableAct recordedAs) implements MovementAction {}
}
