package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.rows;
import static com.jitrace.acceptance.browser.Release.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.launcher.process.DeadlinePoller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Compares today's answers with those that a release gave. They may have new fields, but no missing or changed ones. */
record ReleasedAnswers(Caller anybody, JsonObject contents) {
    /** An upgrade may build the read models anew after the start. */
    private static final Duration OPENED_WITHIN = Duration.ofSeconds(90);

    void theLogBeginsWithTheCheckpoint() {
        String note = text(contents, "checkpoint");
        CheckpointText then = CheckpointText.parse(note.substring(0, note.indexOf("\n\n") + 1))
                .orElseThrow();
        assertThat(anybody.get("/chain/checkpoint").body()).startsWith(then.origin() + "\n");
        List<String> leaves = LongStream.range(0, then.size())
                .mapToObj(index -> anybody.get("/chain/entries/" + index).body())
                .toList();
        assertThat(MerkleLogTree.root(leaves.stream()
                        .map(leaf -> leaf.getBytes(StandardCharsets.UTF_8))
                        .toList()))
                .as("root of the first %d entries", then.size())
                .isEqualTo(then.root());
    }

    void itemsHaveTheirStates() {
        for (JsonObject item : rows(contents, "items")) {
            // the states were recorded without a consumer's place
            String path = text(item, "path").replaceFirst("\\?.*", "");
            String right = text(item, "state");
            becomesEmpty(() -> {
                String state =
                        text(Phone.json(anybody.get(path + "?format=json").body()), "state");
                return right.equals(state) ? List.of() : List.of(path + " is " + state + " and not " + right);
            });
        }
        System.out.println("released-data: " + text(contents, "release") + ": "
                + rows(contents, "items").size() + " items have their states");
    }

    void listsAreTheSame(Map<String, Caller> byRole) {
        JsonObject lists = contents.getAsJsonObject("lists");
        assertThat(lists.keySet()).isNotEmpty();
        becomesEmpty(() -> {
            List<String> differences = new ArrayList<>();
            for (String list : lists.keySet()) {
                String[] roleAndPath = list.split(" ", 2);
                Caller caller = Objects.requireNonNull(byRole.get(roleAndPath[0]), list);
                JsonElement now = withoutAlerts(caller.json("/api/v1/" + roleAndPath[1]));
                differ(list, withoutAlerts(lists.get(list)), now, differences);
            }
            return differences;
        });
        System.out.println("released-data: " + text(contents, "release") + ": " + lists.size() + " lists are the same");
    }

    /** The upgrade tells a brand of the codes that its consumers have already been warned of, of values that were public, and of a licence that runs out; a supplier of codes that are ready. */
    private static JsonElement withoutAlerts(JsonElement answer) {
        if (answer instanceof JsonArray rows) {
            rows.asList()
                    .removeIf(row -> row instanceof JsonObject fields
                            && fields.get("kind") instanceof JsonPrimitive kind
                            && kind.getAsString()
                                    .matches("alert\\.raised|part\\.ready|security\\.values-withdrawn|licence\\..*"));
        }
        return answer;
    }

    private static void becomesEmpty(Supplier<List<String>> differences) {
        if (!DeadlinePoller.await(OPENED_WITHIN, () -> differences.get().isEmpty())) {
            assertThat(differences.get()).isEmpty();
        }
    }

    /** Adds the fields that are missing or changed; new ones are ignored. */
    static void differ(String where, JsonElement before, JsonElement now, List<String> differences) {
        if (before instanceof JsonObject then && now instanceof JsonObject today) {
            for (String name : then.keySet()) {
                if (!today.has(name)) {
                    differences.add(where + "." + name + " is gone");
                } else {
                    differ(where + "." + name, then.get(name), today.get(name), differences);
                }
            }
        } else if (before instanceof JsonArray then && now instanceof JsonArray today && then.size() == today.size()) {
            for (int i = 0; i < then.size(); i++) {
                differ(where + "[" + i + "]", then.get(i), today.get(i), differences);
            }
        } else if (!before.equals(now)) {
            differences.add(where + " was " + before + " and is " + now);
        }
    }
}
