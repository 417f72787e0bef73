package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.persistence.Embeddable;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which web node does a piece of work that others could do too, and until when. It ends earlier when that node stops its heartbeat. Read and changed
 * with its row locked, so two nodes never hold it at once.
 */
@Embeddable
public class WorkLease {
    private @Nullable String holder;
    private long until;

    public WorkLease() {}

    /** For a lease in a table without an entity. */
    public WorkLease(@Nullable String holder, long until) {
        this.holder = holder;
        this.until = until;
    }

    public boolean isHeldBy(WebNode node, long now) {
        return isOf(node) && now < until;
    }

    /** Also when its time is over. */
    public boolean isOf(WebNode node) {
        return node.id().equals(holder);
    }

    /** @param silentNodes as {@link HeartbeatWorker#silentFor} gives them */
    public boolean isOver(long now, Set<String> silentNodes) {
        return holder == null || until < now || silentNodes.contains(holder);
    }

    /** In milliseconds since 1970, or 0. It also tells one taking of the lease from a later one. */
    public long until() {
        return until;
    }

    /** Takes or renews it. */
    public void take(WebNode node, long newUntil) {
        holder = node.id();
        until = newUntil;
    }

    public void giveBack() {
        holder = null;
        until = 0;
    }
}
