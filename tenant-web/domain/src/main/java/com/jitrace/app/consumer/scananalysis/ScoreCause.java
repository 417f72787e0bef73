package com.jitrace.app.consumer.scananalysis;

/** Why a check adds points to a code's score. */
public enum ScoreCause {
    /** One more device checked the code on this day. */
    READER("reader", 5),
    /** A region in which the code had not been checked. The first region is free, and one counts each day, because places are easily invented. */
    NEW_PLACE("new-place", 5),
    BEFORE_RELEASE("before-release", 8),
    /** The right hidden code, although the item has an owner. */
    SECOND_CLAIM("second-claim", 30),
    /** A well-formed hidden code that is wrong. Anybody can type one, so these points never change what consumers read. */
    WRONG_INNER_CODE("wrong-inner-code", 30);

    private final String id;
    private final int points;

    ScoreCause(String id, int points) {
        this.id = id;
        this.points = points;
    }

    public String id() {
        return id;
    }

    int points() {
        return points;
    }

    String column() {
        return id.replace('-', '_') + "_points";
    }
}
