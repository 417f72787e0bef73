package com.jitrace.app.web.rest.lives;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The requests of one step. It waits for the chain between them, so that the steps of many stories share each block. */
final class Errand {
    private final List<Runnable> waiting = new ArrayList<>();
    private Optional<String> refusal = Optional.empty();
    private Optional<String> failure = Optional.empty();

    /** Runs after the chain has decided all that was sent so far, unless something is refused. */
    void then(Runnable next) {
        waiting.add(next);
    }

    boolean isWaiting() {
        return refusal.isEmpty() && failure.isEmpty() && !waiting.isEmpty();
    }

    void goOn() {
        List<Runnable> due = List.copyOf(waiting);
        waiting.clear();
        try {
            for (Runnable next : due) {
                if (refusal.isEmpty() && failure.isEmpty()) {
                    next.run();
                }
            }
        } catch (AssertionError unexpected) {
            failure = Optional.of(String.valueOf(unexpected.getMessage()));
        }
    }

    void refuse(String why) {
        refusal = Optional.of(why);
    }

    Optional<String> refusal() {
        return refusal;
    }

    /** An answer that is neither a success nor a refusal. */
    Optional<String> failure() {
        return failure;
    }

    /** Returns the answer unless it is a refusal. */
    Optional<JsonObject> post(ApiClient sender, String path, Body request) {
        Reply reply = sender.post(path, request);
        if (reply.status() == 422) {
            refuse(reply.faults().toString());
            return Optional.empty();
        } else if (reply.status() >= 300) {
            throw new AssertionError(path + " answers " + reply.status() + " " + reply.text());
        }
        JsonObject answer = reply.status() == 204 ? JsonObject.EMPTY_JSON_OBJECT : reply.object();
        awaitFinal(sender, submissions(answer));
        return Optional.of(answer);
    }

    static List<Long> submissions(JsonObject answer) {
        return answer.containsKey("submissions")
                ? answer.getJsonArray("submissions").getValuesAs(JsonNumber::longValue)
                : List.of();
    }

    /** What the application has accepted, the chain must accept too. */
    void awaitFinal(ApiClient sender, List<Long> submissions) {
        submissions.forEach(id -> then(() -> {
            JsonObject outcome = sender.read("submissions/" + id);
            if (!outcome.getString("state").equals("FINAL")) {
                throw new AssertionError("accepted, but not final: " + outcome);
            }
        }));
    }
}
