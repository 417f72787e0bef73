package com.jitrace.app.channel.alert;

/** How strong the evidence for an alert is, in ascending order. Strong alerts are mailed at once, medium ones once a day. */
public enum AlertStrength {
    WEAK(0),
    MEDIUM(1),
    STRONG(2);

    private final int rank;

    AlertStrength(int rank) {
        this.rank = rank;
    }

    /** The stored value, by which lists are sorted. */
    int rank() {
        return rank;
    }

    static AlertStrength ofRank(int rank) {
        return values()[rank];
    }
}
