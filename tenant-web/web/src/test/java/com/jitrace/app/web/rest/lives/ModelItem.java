package com.jitrace.app.web.rest.lives;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What a person with a notebook would know about an item. */
final class ModelItem {
    enum Status {
        ISSUED,
        CANCELLED,
        RELEASED,
        SOLD,
        BUILT_IN
    }

    /** Its product also tells its maker. */
    record Lot(Kind kind, String number) {}

    record Shipment(Party from, Party to) {}

    final Step.Name name;
    Status status = Status.ISSUED;

    /** The number of its lot, or "". */
    String number = "";

    /** The lots that were printed on its labels, oldest first. */
    final List<String> printed = new ArrayList<>();

    /** The party that holds it, has sent it, or has sold it. */
    Party holder = Party.NOBODY;

    Party addressee = Party.NOBODY;

    /** The party to which the brand had sent it before ordering it back. That party lists it until it has arrived. */
    Party formerAddressee = Party.NOBODY;

    /** All that have had it, oldest first. */
    final List<Party> holders = new ArrayList<>();

    /** Those that were not taken back, oldest first. */
    final List<Shipment> shipments = new ArrayList<>();

    /** Whether its last sale is one that the dealer has reported. */
    boolean soldByDealer;

    boolean packed;
    boolean wasPacked;
    boolean stolen;
    boolean failedInspection;

    /** Whether it came into being at the bench, without a release. */
    boolean madeAtBench;

    /** Whether each test was passed, by the minute in which it was made. */
    final NavigableMap<Integer, Boolean> tests = new TreeMap<>();

    final List<ModelItem> parts = new ArrayList<>();

    /** How many such events tell of it, also those that were corrected. */
    int commissionings;

    int sales;

    int returns;

    ModelItem(Step.Name name) {
        this.name = name;
    }

    Kind kind() {
        return name.kind();
    }

    Lot lot() {
        return new Lot(kind(), number);
    }

    String printedNumber() {
        return printed.isEmpty() ? "" : printed.getLast();
    }

    boolean exists() {
        return status != Status.ISSUED && status != Status.CANCELLED;
    }

    boolean isInStock() {
        return status == Status.RELEASED && addressee == Party.NOBODY;
    }

    boolean isInStockOf(Party party) {
        return isInStock() && holder == party;
    }

    boolean isUnderWay() {
        return addressee != Party.NOBODY;
    }

    boolean hasFailedTest() {
        return !tests.isEmpty() && !tests.lastEntry().getValue();
    }

    boolean goesBackTo(Party party) {
        return party == Party.BRAND || (holders.contains(party) && holders.indexOf(party) < holders.indexOf(holder));
    }

    /** The party for which it counts: it holds, expects or has sold the item. */
    Party keeper() {
        if (status == Status.SOLD && soldByDealer) {
            return Party.DEALER;
        }
        return isUnderWay() ? addressee : holder;
    }

    void leaveFor(Party party) {
        shipments.add(new Shipment(keeper(), party));
        addressee = party;
    }

    void arriveAt(Party party) {
        status = Status.RELEASED;
        holder = party;
        addressee = Party.NOBODY;
        formerAddressee = Party.NOBODY;
        holders.add(party);
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
