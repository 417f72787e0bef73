package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.persistence.Embeddable;
import org.jspecify.annotations.Nullable;

/**
 * Which web node does a piece of work that others could do too, and until when it may be silent before another one takes over. Read and changed
 * with its row locked, so two nodes never hold it at once.
 */
@Embeddable
public class WorkLease {
    private @Nullable String holder;
    private long until;

    public boolean isHeldBy(WebNode node, long now) {
        return isOf(node) && now < until;
    }

    /** Also when its time is over. */
    public boolean isOf(WebNode node) {
        return node.id().equals(holder);
    }

    public boolean isOver(long now) {
        return holder == null || until < now;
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
