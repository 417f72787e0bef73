package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A run with its batch. */
public record ItemRun(BatchRef ref, ItemStateRun run) {
    /** The export writes this table by runs, not by rows. */
    public static final String TABLE = "rm_run";

    /** As a row of its own, for exports and the digest; both depend on these names and their order. */
    public Map<String, Object> columns() {
        Map<String, Object> columns = new LinkedHashMap<>();
        columns.put("ref", ref.value());
        columns.put("first_index", run.first());
        columns.put("last_index", run.last());
        columns.put("status", run.state().status());
        columns.put("custodian", run.state().custodian().value());
        columns.put("addressee", run.state().addressee().value());
        columns.put("region", run.state().region());
        columns.put("place", run.state().place());
        columns.put("unit", run.state().unit());
        columns.put("lot", run.state().lot());
        return columns;
    }

    /** Passes on ascending runs, and makes one of those that continue each other. */
    public static final class Joiner {
        private final Consumer<ItemRun> consumer;
        private @Nullable ItemRun open;

        public Joiner(Consumer<ItemRun> consumer) {
            this.consumer = consumer;
        }

        public void add(ItemRun next) {
            if (open != null && open.ref.equals(next.ref) && open.run.isContinuedBy(next.run)) {
                open = new ItemRun(next.ref, new ItemStateRun(open.run.first(), next.run.last(), next.run.state()));
            } else {
                finish();
                open = next;
            }
        }

        /** Passes on the last run. */
        public void finish() {
            if (open != null) {
                consumer.accept(open);
                open = null;
            }
        }
    }
}
