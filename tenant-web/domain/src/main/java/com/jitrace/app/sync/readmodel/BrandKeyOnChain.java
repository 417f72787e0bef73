package com.jitrace.app.sync.readmodel;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.OwnKey;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The own key of the brand in whose database the session works. */
@Dependent
public class BrandKeyOnChain {

    private final RightsQueries rightsQueries;

    @Inject
    BrandKeyOnChain(RightsQueries rightsQueries) {
        this.rightsQueries = rightsQueries;
    }

    public OwnKey at(long time) {
        return stored().map(json -> OwnKey.of(CanonicalJson.parse(json.getBytes(StandardCharsets.UTF_8))))
                .orElse(OwnKey.NONE)
                .at(time);
    }

    public void apply(OwnKeyChangeStatement change, long blockTime) {
        String state = at(blockTime).after(change, blockTime).json().toString();
        rightsQueries.storeOwnKey(change.brand(), state);
    }

    private Optional<String> stored() {
        return rightsQueries.ownKeyState();
    }
}
