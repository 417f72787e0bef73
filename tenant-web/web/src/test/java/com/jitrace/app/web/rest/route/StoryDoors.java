package com.jitrace.app.web.rest.route;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** Sends steps through each door, and puts the doors' answers into one form, like "refused [sold]" or "recorded [frost]". */
final class StoryDoors implements AutoCloseable {

    enum Door {
        COMMAND,
        FILE,
        EPCIS,
        ROUTE
    }

    private final Map<List<Object>, TestRoute> routes = new HashMap<>();

    /** Ask for the answer after the chain has decided. */
    Supplier<String> send(Door door, ApiClient sender, StoryStep step) {
        return switch (door) {
            case COMMAND -> answer(sender.post(step.kind().resource, step.command()));
            case FILE -> file(sender, step);
            case EPCIS -> capture(sender, step.event());
            case ROUTE -> hook(sender, step);
        };
    }

    private static Supplier<String> answer(Reply reply) {
        return () -> reply.status() == 202
                ? said("recorded", reply.object(), "findings")
                : said("refused", reply.expect(422).object(), "errors");
    }

    private static Supplier<String> file(ApiClient sender, StoryStep step) {
        JsonObject checked = sender.csv("imports?act=" + step.kind().act(), step.table())
                .expect(201)
                .object();
        return checked.getJsonArray("faults").isEmpty()
                ? answer(sender.post("imports/" + checked.getString("id") + "/commits", Body.EMPTY))
                : () -> said("refused", checked, "faults");
    }

    static Supplier<String> capture(ApiClient sender, Body... events) {
        String location = sender.post("/epcis/capture", StoryStep.document(events))
                .expect(202)
                .header("Location");
        return () -> {
            JsonObject job = sender.read(location);
            // where the other doors refuse an early step, EPCIS lets it wait for the same reason
            if (job.getInt("waiting") > 0) {
                sender.send("POST", location + "/dismissals").expect(202);
                return said("refused", job, "warnings");
            }
            return job.getBoolean("success") ? said("recorded", job, "warnings") : said("refused", job, "errors");
        };
    }

    private Supplier<String> hook(ApiClient sender, StoryStep step) {
        Body settings =
                Body.of("act", step.kind().act()).and("on-fault", "nothing").and("hook-secret", TestRoute.SECRET);
        TestRoute route = routes.computeIfAbsent(
                List.of(sender, step.kind()), first -> TestRoute.of(sender, "tables-in", "HOOK", settings));
        JsonObject receipt = route.hook(TestRoute.SECRET, "text/csv", step.table())
                .expect(200)
                .rows()
                .getFirst();
        return () -> said(receipt.getString("state").equals("FAILED") ? "refused" : "recorded", receipt, "faults");
    }

    /** A file writes "capture.not-held" as NOT_HELD. */
    private static String said(String outcome, JsonObject answer, String list) {
        return outcome + " "
                + (answer.containsKey(list) ? Reply.rows(answer, list) : List.<JsonObject>of())
                        .stream()
                                .map(one -> one.getString("code").equals("PACK_RULE")
                                        ? rule(one.toString())
                                        : one.getString("code"))
                                .map(code -> code.substring(code.indexOf('.') + 1)
                                        .toLowerCase(Locale.ROOT)
                                        .replace('_', '-'))
                                .distinct()
                                .toList();
    }

    /** A file has one code for all rules of packs, and the pack's own words. */
    private static String rule(String fault) {
        if (fault.contains("No passed pressure test")) {
            return "x.untested";
        }
        return fault.contains("failed its inspection")
                ? "bike.failed"
                : fault.contains("Alligator") ? "luxury.no-export-permit" : fault;
    }

    @Override
    public void close() {
        routes.values().forEach(TestRoute::close);
    }
}
