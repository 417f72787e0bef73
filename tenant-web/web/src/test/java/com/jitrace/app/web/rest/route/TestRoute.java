package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.route.RouteFolders;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A route that a test has made by REST. Closing it deletes it, and revokes its key. */
record TestRoute(ApiClient owner, String id, String name) implements AutoCloseable {
    static final TestApplication APPLICATION = TestApplication.running();
    static final String SECRET = "a-secret-of-more-than-24-characters";
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final int TURNS_MAX = 100;

    static Body form(String connector, String place, Body settings) {
        return Body.of("name", "To " + connector)
                .and("connector", connector)
                .and("place", place)
                .and("settings", settings);
    }

    static TestRoute of(ApiClient owner, String connector, String place, Body settings) {
        String name = "Route " + NUMBERS.incrementAndGet();
        return new TestRoute(
                owner,
                owner.post("routes", form(connector, place, settings).and("name", name))
                        .expect(200)
                        .object()
                        .getString("id"),
                name);
    }

    /** Does what the threads of routes do in the product. */
    static void runDue() {
        for (int turn = 0; APPLICATION.takeTurn(WorkKind.ROUTES); turn++) {
            assertThat(turn).as("runs without a pause").isLessThan(TURNS_MAX);
        }
        APPLICATION.deliverEvents();
    }

    /** Lets time pass, and runs what the schedules say. */
    static void after(Duration time) {
        APPLICATION.clock().move(time);
        APPLICATION.upkeep();
        runDue();
    }

    JsonObject read() {
        return owner.read("routes/" + id);
    }

    Reply change(Body settings) {
        JsonObject route = read();
        return owner.post(
                "routes",
                form(route.getString("connector"), route.getString("place"), settings)
                        .and("id", id)
                        .and("name", name)
                        .and("key", route.getString("key")));
    }

    /** Returns the codes of the run's faults. */
    List<String> run() {
        owner.send("POST", "routes/" + id + "/runs").expect(204);
        runDue();
        return faults(read());
    }

    /** Runs it before and after the chain has decided. */
    void runToEnd() {
        assertThat(run()).as(() -> read().toString()).isEmpty();
        APPLICATION.settleAndPublish();
        assertThat(run()).as(() -> read().toString()).isEmpty();
    }

    List<JsonObject> receipts() {
        return owner.list("routes/" + id + "/receipts");
    }

    /** Name, state, count and the codes of the faults of each receipt. */
    List<String> summary() {
        return receipts().stream()
                .map(one -> one.getString("name") + " " + one.getString("state") + " " + one.getInt("count") + " "
                        + faults(one))
                .toList();
    }

    static List<String> faults(JsonObject owner) {
        return Reply.rows(owner, "faults").stream()
                .map(fault -> fault.getString("code"))
                .toList();
    }

    /** How often its owner was notified of a problem of this route. */
    long notifications() {
        return owner.list("notices").stream()
                .filter(one -> one.getString("argument").equals(name))
                .count();
    }

    Trays folder() {
        return new Trays(APPLICATION.the(RouteFolders.class).root().resolveSibling(read().getString("address")));
    }

    Reply hook(String secret, String type, String body) {
        return ApiClient.VISITOR.with("X-JiTrace-Secret", secret).send("POST", read().getString("address"), type, body);
    }

    @Override
    public void close() {
        owner.send("DELETE", "people/keys/" + read().getString("key"));
        owner.send("DELETE", "routes/" + id).expect(204);
    }
}
