package com.jitrace.app.sync.readmodel;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.OwnKeyChainState;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The own key of the brand in whose database the session works. */
@Dependent
public class BrandOwnKeyOnChain {

    private final LicenceAndAuthorisationQueries licenceAndAuthorisationQueries;

    @Inject
    BrandOwnKeyOnChain(LicenceAndAuthorisationQueries licenceAndAuthorisationQueries) {
        this.licenceAndAuthorisationQueries = licenceAndAuthorisationQueries;
    }

    public OwnKeyChainState at(long time) {
        return stored().map(json -> OwnKeyChainState.of(CanonicalJson.parse(json.getBytes(StandardCharsets.UTF_8))))
                .orElse(OwnKeyChainState.NONE)
                .at(time);
    }

    public void apply(OwnKeyChangeStatement change, long blockTime) {
        String state = at(blockTime).after(change, blockTime).json().toString();
        licenceAndAuthorisationQueries.storeOwnKey(change.brand(), state);
    }

    private Optional<String> stored() {
        return licenceAndAuthorisationQueries.ownKeyState();
    }
}
