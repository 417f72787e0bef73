package com.jitrace.chain.entry;

/** An event that is checked against authorisation, custody and the state of the goods, and added to their history. */
public sealed interface Movement extends Event
        permits Release, Commission, Ship, Receive, Sell, Return, Cancel, Destroy, Observe, Correct, AssignLot {
    Goods goods();

    @Override
    default long touches() {
        return goods().touches();
    }
}
