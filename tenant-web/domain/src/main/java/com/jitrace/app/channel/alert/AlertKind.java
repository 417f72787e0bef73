package com.jitrace.app.channel.alert;

/** What an alert is about. The REST API uses the names; the keys of its texts begin with {@code alert.<name>}. */
public enum AlertKind {
    /** An unsold item's code is checked more than one item's would be. */
    COPY(false),
    /** The same for a sold item: a copy, or a refilled package. */
    CHECKS_AFTER_SALE(false),
    /** The taps of an item's NFC tag suggest a copy. */
    TAG(false),
    /** Items of a partner's lot are checked outside its territory. */
    DIVERSION(false),
    MISSING_GOODS_CHECKED(false),
    UNRELEASED_GOODS_CHECKED(false),
    CANCELLED_GOODS_CHECKED(false),
    /** Goods are checked that are with a partner whose authorisations have ended. */
    ENDED_PARTNER(false),
    /** A partner tried to receive or sell goods that the record has with another. */
    REFUSED_ATTEMPT(true),
    /** A partner took back items that another had sold. */
    FOREIGN_RETURN(true),
    /** A buyer tried to register an unsold item far from where the record has it. */
    FAR_REGISTRATION(true),
    /** A buyer knew the hidden code of an item that is not released. */
    UNRELEASED_REGISTRATION(true),
    /** A receiver has reported goods missing. */
    NOT_ARRIVED(true),
    LATE_SHIPMENT(false),
    CONSUMER_REPORT(true);

    private final boolean eachFindingCounts;

    AlertKind(boolean eachFindingCounts) {
        this.eachFindingCounts = eachFindingCounts;
    }

    /** Whether any new finding opens a new alert after a decision; otherwise the figures must have doubled, or the signs grown stronger. */
    boolean eachFindingCounts() {
        return eachFindingCounts;
    }
}
