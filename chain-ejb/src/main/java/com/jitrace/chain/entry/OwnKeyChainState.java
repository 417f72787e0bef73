package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * What a brand's {@link OwnKeyChangeStatement}s add up to: the value of {@code own-key.P} in the state. Times are milliseconds since 1970.
 *
 * @param pub the key that must countersign
 * @param seq the number of changes
 * @param lapses when the key, which was reported lost, ends
 * @param next the key that follows it then
 * @param lapsed when a key last ended in that way; no later change hides it
 */
public record OwnKeyChainState(
        Optional<String> pub, long seq, Optional<Long> lapses, Optional<String> next, Optional<Long> lapsed) {
    public static final OwnKeyChainState NONE =
            new OwnKeyChainState(Optional.empty(), 0, Optional.empty(), Optional.empty(), Optional.empty());

    public static OwnKeyChainState of(CanonicalJson value) {
        return new OwnKeyChainState(
                value.optionalText("pub"),
                value.whole("seq"),
                value.optionalWhole("lapses"),
                value.optionalText("next"),
                value.optionalWhole("lapsed"));
    }

    public CanonicalJson json() {
        return CanonicalJson.EMPTY
                .withWhole("lapsed", lapsed)
                .withWhole("lapses", lapses)
                .withText("next", next)
                .withText("pub", pub)
                .with("seq", seq);
    }

    /** As it is at this time: a lost key ends without a further entry. */
    public OwnKeyChainState at(long time) {
        return lapses.filter(end -> end <= time).isPresent()
                ? new OwnKeyChainState(next, seq, Optional.empty(), Optional.empty(), lapses)
                : this;
    }

    /** After a valid change in a block of this time. */
    public OwnKeyChainState after(OwnKeyChangeStatement change, long time) {
        OwnKeyChainState before = at(time);
        return change.lost()
                ? new OwnKeyChainState(
                        before.pub,
                        change.seq(),
                        Optional.of(time + ChainLimits.LOST_KEY_DELAY_MILLIS),
                        change.pub(),
                        before.lapsed)
                : new OwnKeyChainState(change.pub(), change.seq(), Optional.empty(), Optional.empty(), before.lapsed);
    }
}
