package com.jitrace.app.web.rest;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lists that are longer than one answer: {@code ?offset=} asks for later rows, {@code ?limit=} for fewer, and a full answer has a {@code Link} to the
 * next ones (RFC 8288).
 */
public record Slice(int offset, int rowsMax, String next) {
    public static Slice of(String path, @Nullable String offset, @Nullable String limit, int rowsMax) {
        int first = offset == null ? 0 : number("offset", offset, 0);
        int rows = rows(limit, rowsMax);
        return new Slice(
                first,
                rows,
                "/api/v1/" + path + "?offset=" + (first + rows) + (rows < rowsMax ? "&limit=" + rows : ""));
    }

    public static int rows(@Nullable String limit, int rowsMax) {
        return limit == null ? rowsMax : Math.min(rowsMax, number("limit", limit, 1));
    }

    private static int number(String name, String digits, int least) {
        if (!digits.matches("[0-9]{1,9}") || Integer.parseInt(digits) < least) {
            throw Requests.refuse(
                    "FIELD_FORM",
                    "The parameter \"" + name + "\" must be a whole number from " + least + " to 999999999.");
        }
        return Integer.parseInt(digits);
    }

    /** @param from gives the rows from an offset on */
    public <T> List<T> read(IntFunction<List<T>> from) {
        return from.apply(offset).stream().limit(rowsMax).toList();
    }

    public Response answer(Object body, int rows) {
        Response.ResponseBuilder answer = Response.ok(body);
        return (rows < rowsMax ? answer : answer.header("Link", "<" + next + ">; rel=\"next\"")).build();
    }
}
