package com.jitrace.app.sync.projection;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The last block that the control database has projected; one row. */
@Entity
@Table(name = "projection_cursor")
public class ControlProjectionCursor {
    static final int ONLY = 1;

    @Id
    private int id;

    private long height;

    /** The last block whose audience is stored; lower than the height while the chain of an earlier release is routed. */
    private long routedHeight;

    /** Null until the first start that stores it. */
    private @Nullable String chainId;

    protected ControlProjectionCursor() {}

    long height() {
        return height;
    }

    Optional<String> chainId() {
        return Optional.ofNullable(chainId);
    }

    void belongTo(String chain) {
        chainId = chain;
    }

    void moveTo(long newHeight) {
        if (newHeight != height + 1) {
            throw new IllegalStateException("block " + newHeight + " cannot follow block " + height);
        }
        height = newHeight;
    }

    long routedHeight() {
        return routedHeight;
    }

    void routed(long block) {
        routedHeight = block;
    }
}
