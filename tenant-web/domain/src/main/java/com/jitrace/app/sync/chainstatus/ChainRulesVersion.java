package com.jitrace.app.sync.chainstatus;

import com.jitrace.chain.entry.ChainLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The version of the rules that all nodes of the network know; the operators raise it after an upgrade (docs/spec/entries.md). */
public record ChainRulesVersion(int version) {
    public static final ChainRulesVersion FIRST = new ChainRulesVersion(1);
    public static final ChainRulesVersion NEWEST = new ChainRulesVersion(ChainLimits.RULES_VERSION);

    /** Key of the text for what needs newer rules than the network has. */
    public static final String TOO_OLD = "rules.too-old";

    private static final int BRAND_POWERS = 3;
    private static final int NOTES = 4;
    private static final int DISPUTES = 5;
    private static final int OWN_KEYS = 5;

    public static ChainRulesVersion read(String setting) {
        if (!setting.strip().matches("[1-" + NEWEST.version + "]")) {
            throw new IllegalArgumentException("JITRACE_CHAIN_RULES is 1 to " + NEWEST.version + ", not " + setting);
        }
        return new ChainRulesVersion(Integer.parseInt(setting.strip()));
    }

    /** Empty if these are the newest rules; otherwise the nodes that must be upgraded before they are raised, which may be none. */
    public Optional<List<String>> laggingNodes(Map<String, Integer> rulesOfPeers) {
        return version >= NEWEST.version
                ? Optional.empty()
                : Optional.of(rulesOfPeers.entrySet().stream()
                        .filter(peer -> peer.getValue() < NEWEST.version)
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList());
    }

    public boolean haveRenounce() {
        return version > FIRST.version;
    }

    /** Whether brands can admit partners, revoke below them, take goods back, name lots later and repair sold items. */
    public boolean haveBrandPowers() {
        return version >= BRAND_POWERS;
    }

    /** Whether a party can commit to documents without naming goods. */
    public boolean haveNotes() {
        return version >= NOTES;
    }

    /** Whether a brand can dispute and void registrations. */
    public boolean haveDisputes() {
        return version >= DISPUTES;
    }

    /** Whether a brand can keep a key of its own. */
    public boolean haveOwnKeys() {
        return version >= OWN_KEYS;
    }
}
