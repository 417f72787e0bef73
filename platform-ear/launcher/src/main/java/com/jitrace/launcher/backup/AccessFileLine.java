package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.JdbcStatements;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A line of the {@link AccessFile}: its kind and its values, URL-encoded and separated by spaces. */
public record AccessFileLine(String kind, List<String> values) {
    static AccessFileLine parse(String text) {
        List<String> words = Stream.of(text.split(" ", -1))
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .toList();
        return new AccessFileLine(words.getFirst(), words.subList(1, words.size()));
    }

    /** One line for each row of the query. */
    static List<AccessFileLine> query(Connection connection, String kind, String query) throws SQLException {
        return JdbcStatements.list(connection, query, row -> {
            List<String> values = new ArrayList<>();
            for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                values.add(row.getString(column));
            }
            return new AccessFileLine(kind, values);
        });
    }

    static List<AccessFileLine> ofKind(String kind, List<AccessFileLine> lines) {
        return lines.stream().filter(line -> line.kind.equals(kind)).toList();
    }

    String value(int index) {
        return values.get(index);
    }

    String text() {
        return Stream.concat(Stream.of(kind), values.stream())
                .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }
}
