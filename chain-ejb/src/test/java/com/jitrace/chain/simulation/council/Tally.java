package com.jitrace.chain.simulation.council;

/** Counts the events of one or more runs. */
final class Tally {
    long lives;
    long liars;
    long blocks;
    long ordered;
    long finals;
    long crashes;
    long halts;
    long elections;
    long partitions;
    long lost;
    long splits;
    long splitsDespiteComparing;
    long settlements;
    long adopted;
    long changes;
    long wiped;
    long turnsToFinal;
    long deceits;
    long turnsAfterDeceitMax;

    synchronized void add(Tally more) {
        lives += more.lives;
        deceits += more.deceits;
        turnsAfterDeceitMax = Math.max(turnsAfterDeceitMax, more.turnsAfterDeceitMax);
        liars += more.liars;
        blocks += more.blocks;
        ordered += more.ordered;
        finals += more.finals;
        crashes += more.crashes;
        halts += more.halts;
        elections += more.elections;
        partitions += more.partitions;
        lost += more.lost;
        splits += more.splits;
        splitsDespiteComparing += more.splitsDespiteComparing;
        settlements += more.settlements;
        adopted += more.adopted;
        changes += more.changes;
        wiped += more.wiped;
        turnsToFinal += more.turnsToFinal;
    }

    @Override
    public String toString() {
        return lives + " lives of 4 to 7 validators, " + liars + " liars among them: " + blocks
                + " blocks certified of "
                + ordered + " ordered, " + finals + " batches acknowledged as final; " + crashes + " crashes, " + halts
                + " halts after disk errors, " + elections + " elections, " + partitions + " partitions, " + lost
                + " ordered entries lost; " + changes + " changes of the validators, " + wiped
                + " disks lost for ever; " + splits + " heights split, " + splitsDespiteComparing
                + " of them despite the comparison; " + settlements + " settlements, "
                + adopted
                + " of them with a block to adopt; " + (lives > 0 ? turnsToFinal / lives : 0)
                + " turns of 100 ms from the end of all faults until a new batch was final on all (mean); " + deceits
                + " more lives with a steady liar, a batch final after at most " + turnsAfterDeceitMax + " turns";
    }
}
