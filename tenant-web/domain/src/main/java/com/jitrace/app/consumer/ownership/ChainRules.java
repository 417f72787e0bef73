package com.jitrace.app.consumer.ownership;

/** The version of the rules that all nodes of the network know; the operators raise it after an upgrade (docs/spec/entries.md). */
public record ChainRules(int version) {
    public static final ChainRules FIRST = new ChainRules(1);
    public static final ChainRules NEWEST = new ChainRules(2);

    public static ChainRules read(String setting) {
        if (!setting.strip().matches("[1-" + NEWEST.version + "]")) {
            throw new IllegalArgumentException("JITRACE_CHAIN_RULES is 1 to " + NEWEST.version + ", not " + setting);
        }
        return new ChainRules(Integer.parseInt(setting.strip()));
    }

    public boolean haveRenounce() {
        return version > FIRST.version;
    }
}
