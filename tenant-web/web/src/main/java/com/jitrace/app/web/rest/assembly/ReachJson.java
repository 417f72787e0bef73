package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.supply.trace.ImpactSummary;
import jakarta.json.JsonObjectBuilder;
import java.util.Map;

/** An {@link ImpactSummary} as JSON. */
public final class ReachJson {
    private ReachJson() {}

    public static JsonObjectBuilder json(ImpactSummary reach) {
        return JsonFactory.object()
                .add("parts", reach.parts())
                .add("items", reach.items())
                .add("finished", reach.finished())
                .add("status", counts(reach.byStatus()))
                .add("onTheWay", reach.onTheWay())
                .add("held", counts(reach.held()))
                .add("sealed", reach.sealed())
                .add("stock", counts(reach.stock()))
                .add("cut", reach.cut());
    }

    private static JsonObjectBuilder counts(Map<String, Long> counts) {
        JsonObjectBuilder json = JsonFactory.object();
        counts.forEach(json::add);
        return json;
    }
}
