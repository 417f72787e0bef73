package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code web_node_alert} of the control database. */
@Dependent
class WebNodeAlertRepository {
    private final Session session;

    @Inject
    WebNodeAlertRepository(Session session) {
        this.session = session;
    }

    List<WebNodeAlert> all() {
        return Sql.of("SELECT node, name, state, changed_at, told FROM web_node_alert ORDER BY node")
                .list(session, WebNodeAlert.class);
    }

    /** Adds a running node, or renames it. */
    void register(WebNode node, String name, long now) {
        Sql.of(
                        "INSERT INTO web_node_alert (node, name, state, changed_at, told) VALUES (?, ?, 'RUNNING', ?, TRUE)"
                                + " ON DUPLICATE KEY UPDATE name = VALUES(name)",
                        node.id(),
                        name,
                        now)
                .execute(session);
    }

    void stopped(WebNode node) {
        Sql.of(
                        "UPDATE web_node_alert SET state = 'STOPPED', changed_at = changed_at + 1, told = TRUE WHERE node = ?",
                        node.id())
                .execute(session);
    }

    /** Changes nothing if another web node has changed the row since it was read. */
    void replace(WebNodeAlert read, WebNodeAlert next) {
        Sql.of(
                        "UPDATE web_node_alert SET state = ?, changed_at = ?, told = ? WHERE node = ? AND changed_at = ?",
                        next.state().name(),
                        next.changedAt(),
                        next.told(),
                        read.node(),
                        read.changedAt())
                .execute(session);
    }
}
