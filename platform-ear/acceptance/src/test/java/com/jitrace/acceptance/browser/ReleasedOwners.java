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

    void itemsHaveTheirOwners(End licence) {
        List<String> differences = new ArrayList<>();
        for (JsonObject item : rows(owners, "items")) {
            String name = text(item, "item");
            JsonObject today = view(text(item, "path"));
            assertThat(text(today, "chain")).isEqualTo(text(owners, "chain"));
            assertThat(text(today, "state")).as(name).isIn(ReleasedAnswers.statesToday(text(item, "state"), licence));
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

    private JsonObject view(String item) {
        return anybody.json("/api/v1/items/00000000000000/" + code(item) + "/owner")
                .getAsJsonObject();
    }

    void proofLinksAnswerUntilTheirEnd(End licence) {
        List<JsonObject> links = new ArrayList<>(rows(owners, "otherProofLinks"));
        links.add(owners.getAsJsonObject("proofLink"));
        int open = 0;
        for (JsonObject link : links) {
            String path = text(link, "path");
            HttpResponse<String> answer = anybody.get(path + "?format=json");
            JsonObject today = Phone.json(answer.body());
            boolean lasts = today.get("open").getAsBoolean();
            assertThat(answer.statusCode()).as(path).isEqualTo(lasts ? 200 : ENDED);
            End end = End.at(
                    link.get("open").getAsBoolean() ? link.get("notAfter").getAsLong() : 0);
            end.agreesWith(lasts, "the proof link " + path);
            if (lasts) {
                showsTheSame(link, today, licence);
                open++;
            } else {
                assertThat(today.keySet()).as("an ended link tells nothing").containsExactly("open");
            }
            if (end.isFarAhead()) {
                assertThat(anybody.get(path).body()).contains(">" + text(link, "for") + "<");
            }
        }
        System.out.println(
                "released-data: " + open + " proof links are open, " + (links.size() - open) + " have ended");
    }

    private void showsTheSame(JsonObject link, JsonObject today, End licence) {
        assertThat(text(today, "state")).isIn(ReleasedAnswers.statesToday(text(link, "state"), licence));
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
