package com.jitrace.app.sync.readmodel;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A run with its batch. */
public record ItemRun(String ref, Run run) {
    /** As a row of its own, for exports and the digest; both depend on these names and their order. */
    public Map<String, Object> columns() {
        Map<String, Object> columns = new LinkedHashMap<>();
        columns.put("ref", ref);
        columns.put("first_index", run.first());
        columns.put("last_index", run.last());
        columns.put("status", run.state().status());
        columns.put("custodian", run.state().custodian());
        columns.put("addressee", run.state().addressee());
        columns.put("region", run.state().region());
        columns.put("place", run.state().place());
        columns.put("unit", run.state().unit());
        columns.put("lot", run.state().lot());
        return columns;
    }

    /** Both as one run, if the other one continues this one in the same state. */
    Optional<ItemRun> join(ItemRun next) {
        return ref.equals(next.ref) && run.isContinuedBy(next.run)
                ? Optional.of(new ItemRun(ref, new Run(run.first(), next.run.last(), run.state())))
                : Optional.empty();
    }
}
