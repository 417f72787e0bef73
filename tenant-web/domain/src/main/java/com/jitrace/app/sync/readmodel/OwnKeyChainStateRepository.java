package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.OwnKeyChainState;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.hibernate.Session;

/** The state of a brand's own key as the chain has it, in the brand's open database. */
@Dependent
public class OwnKeyChainStateRepository {
    private final Session session;

    @Inject
    OwnKeyChainStateRepository(Session session) {
        this.session = session;
    }

    public OwnKeyChainState at(long time) {
        return stored().map(json -> OwnKeyChainState.of(CanonicalJson.parse(json.getBytes(StandardCharsets.UTF_8))))
                .orElse(OwnKeyChainState.NONE)
                .at(time);
    }

    public void apply(OwnKeyChangeStatement change, long blockTime) {
        String state = at(blockTime).after(change, blockTime).json().toString();
        Sql.of(
                        "INSERT INTO rm_own_key (brand, state) VALUES (?, ?) ON DUPLICATE KEY UPDATE state = ?",
                        change.brand(),
                        state,
                        state)
                .execute(session);
    }

    private Optional<String> stored() {
        return Sql.of("SELECT state FROM rm_own_key").texts(session).stream().findFirst();
    }
}
