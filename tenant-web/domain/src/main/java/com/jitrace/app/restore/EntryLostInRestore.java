package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.RestoreDataGap;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.Statement;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * A line of {@code chain.jar since}: one entry of a newer chain, or the number of a party's entries of one type.
 *
 * @param time of its block, or of the last one's, in milliseconds since 1970
 * @param statement empty for counted entries
 */
record EntryLostInRestore(long time, PartyId author, String type, long count, Optional<Statement> statement) {
    private static final Set<String> NEED_DATABASE = Set.of("product", "lot", "party", "admit", "note");

    static EntryLostInRestore parse(String line) {
        CanonicalJson json = CanonicalJson.parse(line.getBytes(StandardCharsets.UTF_8));
        String type = json.text("type");
        return new EntryLostInRestore(
                json.whole("time"),
                new PartyId(json.text("author")),
                type,
                json.whole("count"),
                json.get("body").map(body -> Statement.parse(type, (CanonicalJson) body)));
    }

    boolean lifts(RecallStatement recall) {
        return statement
                .filter(one ->
                        one instanceof LiftRecallStatement lift && lift.scope().equals(recall.scope()))
                .isPresent();
    }

    /** Whether the entry is of no use without data that were only in the database. */
    boolean lacksDataIn(RestoreDataGap gap) {
        return NEED_DATABASE.contains(type)
                || statement
                        .filter(one -> one instanceof IssueCodesStatement issue
                                && gap.incomplete().contains(issue.batch()))
                        .isPresent();
    }
}
