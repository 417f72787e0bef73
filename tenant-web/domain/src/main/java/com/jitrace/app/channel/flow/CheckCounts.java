package com.jitrace.app.channel.flow;

/**
 * Numbers of checks.
 *
 * @param named those whose place the consumer named
 * @param guessed those whose place was guessed from the address
 */
public record CheckCounts(long all, long named, long guessed) {
    public static final CheckCounts NONE = new CheckCounts(0, 0, 0);

    public CheckCounts plus(CheckCounts more) {
        return new CheckCounts(all + more.all, named + more.named, guessed + more.guessed);
    }

    public long withoutPlace() {
        return all - named - guessed;
    }
}
