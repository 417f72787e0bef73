package com.jitrace.app.web.rest.lives;

/**
 * The first point at which the product differs from the books of a story.
 *
 * @param place an act, or what was read afterwards
 */
record Disagreement(String place, String detail) {
    @Override
    public String toString() {
        return place + ": " + detail;
    }
}
