package com.jitrace.app.web.rest;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import jakarta.json.JsonObject;
import java.util.List;

/** A CSV file of movements that was checked and is not recorded yet. */
record DryRun(ApiClient sender, JsonObject result) {
    static DryRun of(ApiClient sender, String act, String... lines) {
        String file = String.join("\r\n", lines) + "\r\n";
        return new DryRun(
                sender,
                sender.send("POST", "imports?act=" + act, "text/csv", file)
                        .expect(201)
                        .object());
    }

    String path() {
        return "imports/" + result.getString("id");
    }

    /** Row and code of each fault. */
    List<String> faults() {
        return Reply.rows(result, "faults").stream()
                .map(fault -> fault.getInt("row") + " " + fault.getString("code"))
                .toList();
    }

    Reply commit(Body choice) {
        return sender.post(path() + "/commits", choice);
    }
}
