package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.code;
import static com.jitrace.acceptance.browser.Release.rows;
import static com.jitrace.acceptance.browser.Release.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/** What anybody can read about the owners of a release: their items, their proof links, and a consumer's report. */
record ReleasedOwners(Caller anybody, JsonObject owners) {
    private static final int ENDED = 410;

    void itemsHaveTheirOwners() {
        List<String> differences = new ArrayList<>();
        for (JsonObject item : rows(owners, "items")) {
            String name = text(item, "item");
            JsonObject today = view(text(item, "path"));
            assertThat(text(today, "chain")).isEqualTo(text(owners, "chain"));
            assertThat(text(today, "state")).as(name).isEqualTo(text(item, "state"));
            assertThat(today.has("owner"))
                    .as("%s has an owner", name)
                    .isEqualTo(!item.get("owner").isJsonNull());
            for (String member :
                    today.has("owner") ? List.of("item", "sequence", "owner") : List.of("item", "sequence")) {
                ReleasedAnswers.differ(name + " " + member, item.get(member), today.get(member), differences);
            }
        }
        assertThat(differences).isEmpty();
    }

    void hiddenCodesAreAccepted() {
        for (JsonObject item : rows(owners, "items")) {
            HttpResponse<String> answer = anybody.call(
                    "POST",
                    "/api/v1/items/00000000000000/" + code(text(item, "path")) + "/claims/checks",
                    "application/json",
                    "{\"inner\":" + item.get("hiddenCode") + "}");
            assertThat(answer.statusCode())
                    .as("%s: %s", text(item, "item"), answer.body())
                    .isEqualTo(204);
        }
    }

    private JsonObject view(String item) {
        return anybody.json("/api/v1/items/00000000000000/" + code(item) + "/owner")
                .getAsJsonObject();
    }

    void proofLinksAnswer() {
        List<JsonObject> links = new ArrayList<>(rows(owners, "otherProofLinks"));
        links.add(owners.getAsJsonObject("proofLink"));
        int open = 0;
        for (JsonObject link : links) {
            String path = text(link, "path");
            HttpResponse<String> answer = anybody.get(path + "?format=json");
            JsonObject today = Phone.json(answer.body());
            boolean lasts = today.get("open").getAsBoolean();
            assertThat(answer.statusCode()).as(path).isEqualTo(lasts ? 200 : ENDED);
            assertThat(lasts).as(path).isEqualTo(link.get("open").getAsBoolean());
            if (lasts) {
                showsTheSame(link, today);
                assertThat(anybody.get(path).body()).contains(">" + text(link, "for") + "<");
                open++;
            } else {
                assertThat(today.keySet()).as("an ended link tells nothing").containsExactly("open");
            }
        }
        System.out.println(
                "released-data: " + open + " proof links are open, " + (links.size() - open) + " have ended");
    }

    private void showsTheSame(JsonObject link, JsonObject today) {
        assertThat(text(today, "state")).isEqualTo(text(link, "state"));
        assertThat(today.get("for")).isEqualTo(link.get("for"));
        assertThat(today.get("notAfter")).isEqualTo(link.get("notAfter"));
        assertThat(today.get("owner")).isEqualTo(view(text(link, "item")).get("owner"));
    }

    void theReportCanBeFollowed() {
        JsonObject report = owners.getAsJsonObject("report");
        HttpResponse<String> page = anybody.get(text(report, "path"));
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.body()).contains(text(report, "reference"));
    }
}
