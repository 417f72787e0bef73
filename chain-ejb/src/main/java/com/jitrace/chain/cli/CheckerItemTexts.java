package com.jitrace.chain.cli;

import static com.jitrace.chain.proof.ProofJsonReader.child;
import static com.jitrace.chain.proof.ProofJsonReader.children;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.proof.VerdictProofVerifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the checker says about an item beside its status, as the one for Node.js does. */
final class CheckerItemTexts {
    private static final Map<String, String> WARNINGS = Map.of(
            "recalled",
            "The brand has recalled the item. Do not use it.",
            "stolen",
            "Its registered owner has reported it lost or stolen. Do not buy it.",
            "issued",
            "The brand has not released the item for sale.",
            "cancelled",
            "The brand has cancelled the code.",
            "destroyed",
            "The item is recorded as destroyed.");

    /** Reasons are not proved and may have any form, so their text is searched. */
    private static final Pattern DOUBT = Pattern.compile(
            "\"answer\":\"DIFFERS\"[^}]*\"id\":\"(history\\.|tag\\.|status\\.(lost|missing|expired|customer-recalled))"
                    + "|\"id\":\"status\\.(records|warnings)-lost\"");

    private CheckerItemTexts() {}

    static List<String> of(VerdictProofVerifier.Proved proved) {
        if (proved.status().equals("unknown") || proved.status().equals("mistyped")) {
            return List.of();
        }
        CanonicalJson answer = proved.answer();
        CanonicalJson owner = child(answer, "owner");
        List<String> lines = new ArrayList<>();
        lines.add(("issued by " + answer.text("brand") + " for "
                        + child(answer, "product").text("name"))
                .replaceAll("\\p{Cc}", " "));
        children(answer, "facts")
                .forEach(fact -> lines.add(
                        ("recorded: " + fact.text("name") + " is " + fact.text("value")).replaceAll("\\p{Cc}", " ")));
        Stream.of(
                        Optional.ofNullable(WARNINGS.get(proved.status())),
                        owner.get("disputed")
                                .filter(new Json.Flag(true)::equals)
                                .map(any -> "The brand disputes its registration. Do not buy it."),
                        owner.get("recovery")
                                .map(any -> "A new key is announced that can take it from its owner. Do not buy it."),
                        answer.get("reasons")
                                .filter(reasons -> DOUBT.matcher(CanonicalJson.EMPTY
                                                .with("reasons", reasons)
                                                .toString())
                                        .find())
                                .map(
                                        any ->
                                                "The server states a doubt that the chain cannot prove. Read the page of the item."))
                .flatMap(Optional::stream)
                .forEach(warning -> lines.add("warning: " + warning));
        lines.add("not checked: The proof does not cover the lot, its dates, the certificate number, the headline,"
                + " checks, marks, or the passport fields of an answer.");
        lines.add("No proof shows that this label is on the right item.");
        return lines;
    }
}
