package com.jitrace.app.web.rest.lives;

/** The products of a story. A motor takes a shaft by its lot and a gear by its code, and is under an own rule. A charger is under a pack. */
enum Kind {
    MOTOR(Party.BRAND, 3),
    CHARGER(Party.BRAND, 3),
    SHAFT(Party.FORGE, 2),
    GEAR(Party.FORGE, 3),
    MAGNET(Party.FOUNDRY, 1);

    final Party maker;
    final int itemsPerStory;

    Kind(Party maker, int itemsPerStory) {
        this.maker = maker;
        this.itemsPerStory = itemsPerStory;
    }

    boolean isOwn() {
        return maker == Party.BRAND;
    }
}
