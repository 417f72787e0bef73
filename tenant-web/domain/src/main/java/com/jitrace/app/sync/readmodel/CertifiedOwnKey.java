package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.OwnKey;
import com.jitrace.chain.entry.OwnKeyChange;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.hibernate.Session;

/** The own key of the brand in whose database the session works. */
public record CertifiedOwnKey(Session session) {
    public OwnKey at(long time) {
        return stored().map(json -> OwnKey.of(CanonicalJson.parse(json.getBytes(StandardCharsets.UTF_8))))
                .orElse(OwnKey.NONE)
                .at(time);
    }

    public void apply(OwnKeyChange change, long blockTime) {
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
