package com.jitrace.app.web.rest.lives;

import java.util.List;
import java.util.Locale;

/**
 * One step of a story. Each act reads only the components that its sentence names.
 *
 * @param turn from 1; it stays when other steps are left out
 * @param number of a lot or heat
 */
record Step(int turn, Act act, Door door, List<Name> goods, String number, Party to, boolean passed, int minutesAgo) {
    static final int TURN_MINUTES = 10;

    /** An item within its story. */
    record Name(Kind kind, int index) {
        @Override
        public String toString() {
            return kind.name().toLowerCase(Locale.ROOT) + " " + (index + 1);
        }
    }

    static Step companyWide(int turn, Act act, Party to) {
        return new Step(turn, act, Door.REST, List.of(), "", to, false, 0);
    }

    /** When a test was made, from the story's start. */
    int minuteOfTest() {
        return turn * TURN_MINUTES - minutesAgo;
    }
}
