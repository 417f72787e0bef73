package com.jitrace.app.sync.outbox;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.Statement;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes and reads the statements of an outbox row: canonical JSON {@code {"s":[{"body":…,"t":…}]}}. */
public final class StatementCodec {
    private StatementCodec() {}

    public static String write(List<Statement> statements) {
        List<Json> rows = statements.stream()
                .<Json>map(s -> CanonicalJson.EMPTY.with("body", s.body()).with("t", s.type()))
                .toList();
        return CanonicalJson.EMPTY.with("s", new Json.Array(rows)).toString();
    }

    public static List<Statement> read(String text) {
        Json rows = CanonicalJson.parse(text.getBytes(StandardCharsets.UTF_8))
                .fields()
                .get("s");
        if (!(rows instanceof Json.Array array)) {
            throw new IllegalStateException("an outbox row without statements");
        }
        return array.values().stream().map(StatementCodec::readOne).toList();
    }

    private static Statement readOne(Json row) {
        if (row instanceof CanonicalJson object && object.fields().get("body") instanceof CanonicalJson body) {
            return Statement.parse(object.text("t"), body);
        }
        throw new IllegalStateException("not a statement in the outbox: " + row);
    }
}
