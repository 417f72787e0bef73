package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Map;
import org.hibernate.Session;

/** The web nodes' heartbeats, in the open control database. */
@Dependent
public class HeartbeatRepository {
    private final Session session;

    @Inject
    HeartbeatRepository(Session session) {
        this.session = session;
    }

    void beat(WebNode node, long now) {
        Sql.of(
                        "INSERT INTO web_node_heartbeat (node, beat_at) VALUES (?, ?) ON DUPLICATE KEY UPDATE beat_at = VALUES(beat_at)",
                        node.id(),
                        now)
                .execute(session);
    }

    /** The time of each node's last beat, by the node's id and its own clock. */
    Map<String, Long> lastBeats() {
        return Sql.of("SELECT node, beat_at FROM web_node_heartbeat").sums(session);
    }
}
