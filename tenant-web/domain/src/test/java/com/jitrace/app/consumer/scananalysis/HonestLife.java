package com.jitrace.app.consumer.scananalysis;

import java.util.random.RandomGenerator;

/** What happens to an honest item, and to how many of 10,000. Those from RETURNED on were not used to choose any constant of the score. */
enum HonestLife {
    SHOP(5_483),
    ONLINE(2_500),
    GIFT(600),
    SHOWN_TO_FRIENDS(400),
    SECOND_HAND(200),
    KEEN_OWNER(100),
    PARTY(100),
    LINK_SCANNERS(100),
    TEST_PIECE(5),
    TRADE_FAIR(2),
    RETURNED(300),
    SERVICED(100),
    SHOP_WINDOW(70),
    RENTED(20),
    TASTING(10),
    BEHIND_A_BAR(10);

    private static final int ALL = 10_000;

    private final int share;

    HonestLife(int share) {
        this.share = share;
    }

    static HonestLife drawn(RandomGenerator random) {
        int rest = random.nextInt(ALL);
        for (HonestLife life : values()) {
            rest -= life.share;
            if (rest < 0) {
                return life;
            }
        }
        throw new IllegalStateException("the shares do not add up to " + ALL);
    }
}
