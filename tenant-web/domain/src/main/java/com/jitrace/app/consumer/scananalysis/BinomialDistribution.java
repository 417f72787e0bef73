package com.jitrace.app.consumer.scananalysis;

/** The binomial distribution. */
final class BinomialDistribution {

    private BinomialDistribution() {}

    /** The upper tail for at least one success, by logarithms so that large lots do not underflow. */
    static double chanceOfAtLeast(int successes, int trials, double share) {
        double logChance = trials * Math.log1p(-share);
        double tail = 0;
        for (int count = 1; count <= trials; count++) {
            logChance += Math.log((trials - count + 1.0) / count * share / (1 - share));
            tail += count >= successes ? Math.exp(logChance) : 0;
        }
        return tail;
    }
}
