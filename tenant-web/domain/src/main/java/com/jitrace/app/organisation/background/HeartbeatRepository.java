package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Set;
import org.hibernate.Session;

/** The web nodes' heartbeats, in the open control database. */
@Dependent
public class HeartbeatRepository {
    private final Session session;

    @Inject
    HeartbeatRepository(Session session) {
        this.session = session;
    }

    /**
     * The SQL for when a row with the column {@code lease_holder} is due: at once if that node is silent, and otherwise at the given time.
     */
    public static Sql dueAt(String usualTime, Set<String> silentNodes) {
        return Sql.of("IF(lease_holder IN (?), 0, " + usualTime + ")", silentNodes);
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
