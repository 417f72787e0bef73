package com.jitrace.app.channel.alert;

/** What an alert is about. The REST API uses the names; the keys of its texts begin with {@code alert.<name>}. */
public enum AlertKind {
    /** An unsold item's code is checked more than one item's would be. */
    COPY(false),
    /** The same for a sold item: a copy, or a refilled package. */
    CHECKS_AFTER_SALE(false),
    /** A stranger checks an item after it was opened, so its package may have been refilled. */
    REFILL(false),
    /** The taps of an item's NFC tag suggest a copy. */
    TAG(false),
    /** A receiving gate saw the code of a part that is in stock or built in. */
    PART_TWICE(true),
    /** A partner's items are checked outside its territory: those in one destination, those of a lot, or those of its lots together. */
    DIVERSION(false),
    /** Most of the items that a partner recorded as sold are checked in other countries. */
    SALES_ABROAD(false),
    /** A partner's sales were recorded at places outside its territory. */
    SOLD_OUTSIDE_TERRITORY(true),
    /** Goods in the stock of a brand that records its shipments are checked far from it. */
    UNSHIPPED_GOODS_CHECKED(false),
    MISSING_GOODS_CHECKED(false),
    /** Consumers check goods that the brand has marked as lost or stolen. */
    LOST_GOODS_CHECKED(false),
    /** Somebody has received, shipped or sold such goods. */
    LOST_GOODS_RECORDED(true),
    /** Goods were sold while they were on hold, and the sale was reported afterwards. */
    HELD_GOODS_SOLD(true),
    /** The same for goods that were recalled or expired, had a blocked part, or were stopped by a rule. */
    STOPPED_GOODS_SOLD(true),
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
    /** An item was registered with its hidden code, after a check far from where the record has it. */
    FAR_CHECK_REGISTRATION(true),
    /** A buyer knew the hidden code of an item that is not released. */
    UNRELEASED_REGISTRATION(true),
    /** A receiver has reported goods missing. */
    NOT_ARRIVED(true),
    /** A partner's EPCIS event calls goods recalled, stolen or damaged. */
    PARTNER_REPORT(true),
    LATE_SHIPMENT(false),
    /** A transport's positions jump, or its goods were received far from them. */
    IMPLAUSIBLE_WAY(true),
    CONSUMER_REPORT(true),
    /** A person of the brand bought goods, and opened a case. */
    TEST_PURCHASE(true),
    /** A person of the brand scanned a seller's shelf. */
    SHOP_VISIT(true);

    /** We assume that consumers check one item in so many, so each check stands for that many items. */
    private static final int ITEMS_PER_CHECK = 30;

    /** Nearly all late goods arrive. */
    private static final int LATE_ITEMS_PER_LOSS = 100;

    private final boolean eachFindingCounts;

    AlertKind(boolean eachFindingCounts) {
        this.eachFindingCounts = eachFindingCounts;
    }

    /** Whether any new finding opens a new alert after a decision; otherwise the figures must have doubled, or the signs grown stronger. */
    boolean eachFindingCounts() {
        return eachFindingCounts;
    }

    /** The items that are probably at stake, as an SQL expression over the alert {@code a}. */
    String likelyHarm() {
        return switch (this) {
            case COPY, CHECKS_AFTER_SALE, REFILL, TAG, PART_TWICE, CONSUMER_REPORT -> "a.times * " + ITEMS_PER_CHECK;
            case DIVERSION,
                    SALES_ABROAD,
                    MISSING_GOODS_CHECKED,
                    LOST_GOODS_CHECKED,
                    UNRELEASED_GOODS_CHECKED,
                    UNSHIPPED_GOODS_CHECKED,
                    CANCELLED_GOODS_CHECKED,
                    FAR_REGISTRATION,
                    FAR_CHECK_REGISTRATION,
                    UNRELEASED_REGISTRATION,
                    TEST_PURCHASE -> "a.items * " + ITEMS_PER_CHECK;
            case ENDED_PARTNER,
                    LOST_GOODS_RECORDED,
                    HELD_GOODS_SOLD,
                    STOPPED_GOODS_SOLD,
                    SOLD_OUTSIDE_TERRITORY,
                    REFUSED_ATTEMPT,
                    FOREIGN_RETURN,
                    NOT_ARRIVED,
                    PARTNER_REPORT,
                    IMPLAUSIBLE_WAY,
                    SHOP_VISIT -> "a.items";
            case LATE_SHIPMENT -> "a.items / " + LATE_ITEMS_PER_LOSS;
        };
    }
}
