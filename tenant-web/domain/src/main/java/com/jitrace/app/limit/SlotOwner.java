package com.jitrace.app.limit;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Says for whom this thread works, so that {@link MemoryWorkSlots} can keep each owner to its share. */
public final class SlotOwner {
    /** The installation's own work, such as sending to the chain. */
    public static final String NOBODY = "";

    /** All who are not signed in. Together they have one share. */
    public static final String VISITORS = "visitors";

    private static final ThreadLocal<@Nullable String> CURRENT = new ThreadLocal<>();

    private SlotOwner() {}

    /** Closing it puts the earlier owner back. */
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    public static Scope enter(String owner) {
        String outer = CURRENT.get();
        CURRENT.set(owner);
        return () -> CURRENT.set(outer);
    }

    /** For work that learns its owner on the way. It lasts until the open scope ends, and does nothing outside one. */
    public static void change(String owner) {
        if (CURRENT.get() != null) {
            CURRENT.set(owner);
        }
    }

    public static String current() {
        return Objects.requireNonNullElse(CURRENT.get(), NOBODY);
    }
}
