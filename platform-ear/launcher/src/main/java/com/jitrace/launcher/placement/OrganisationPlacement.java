package com.jitrace.launcher.placement;

/**
 * Where an organisation's database is, and how far a move of it has come.
 *
 * @param id the organisation's 32 hex digits
 * @param name "" while the organisation is not admitted
 * @param server has the tables that count
 * @param otherServer the other end of the move, or 0
 */
public record OrganisationPlacement(String id, String name, int server, Stage stage, int otherServer) {
    public enum Stage {
        SETTLED,
        /** The organisation is paused, and {@code server} is the source. */
        COPYING,
        /** The organisation is paused, and {@code server} is the target, whose copy was found equal. */
        COPIED,
        /** The organisation works; the other server may still have a copy. */
        CLEANING
    }

    public OrganisationPlacement {
        if (!id.matches("[0-9a-f]{32}")) {
            throw new IllegalArgumentException("an organisation id is 32 hex digits, not: " + id);
        }
    }

    OrganisationPlacement next(int newServer, Stage newStage, int newOtherServer) {
        return new OrganisationPlacement(id, name, newServer, newStage, newOtherServer);
    }

    public boolean isPaused() {
        return stage == Stage.COPYING || stage == Stage.COPIED;
    }

    public String label() {
        return name.isEmpty() ? id : name;
    }

    /** The only database that the organisation's role can use. */
    public String database() {
        return "jt" + id.substring(0, 24);
    }

    /** Has the source's tables during a move. */
    String outgoing() {
        return database() + "out";
    }

    /** Has the target's tables during a move. */
    String incoming() {
        return database() + "in";
    }
}
