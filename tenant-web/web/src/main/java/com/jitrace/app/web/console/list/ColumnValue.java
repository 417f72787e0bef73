package com.jitrace.app.web.console.list;

import com.jitrace.app.text.MinuteFormat;
import jakarta.el.ELContext;
import jakarta.el.ValueExpression;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** What a column sorts, searches and exports, whatever its cells look like. */
record ColumnValue(String name, String title, Type type, ValueExpression expression) {
    enum Type {
        TEXT,
        NUMBER,
        /** Milliseconds since 1970, or 0 for none. */
        MINUTE,

        /** The key of a row that can be ticked. */
        TICK;

        static Type named(String attribute) {
            return attribute.isEmpty() ? TEXT : valueOf(attribute.toUpperCase(Locale.ROOT));
        }
    }

    /** "" for none. */
    Object of(ELContext context, Object row) {
        context.enterLambdaScope(Map.of(ListTable.ROW, row));
        try {
            return Objects.requireNonNullElse(expression.<Object>getValue(context), "");
        } finally {
            context.exitLambdaScope();
        }
    }

    /** A number or a text. */
    Object plain(ELContext context, Object row, ZoneId zone) {
        Object value = of(context, row);
        if (type == Type.TEXT || !(value instanceof Number number)) {
            return value.toString().strip();
        } else if (type == Type.NUMBER) {
            return number;
        }
        return number.longValue() == 0 ? "" : MinuteFormat.of(number.longValue(), zone);
    }
}
