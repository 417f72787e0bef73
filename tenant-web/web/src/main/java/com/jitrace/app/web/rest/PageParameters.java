package com.jitrace.app.web.rest;

import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** The parameters of a list that can be longer than one answer. A full answer has a {@code Link} to the next rows (RFC 8288), with the same filters. */
public class PageParameters {
    @QueryParam("offset")
    @Parameter(description = "How many rows to skip; the header Link of a full answer has the next value")
    private @Nullable String offset;

    @QueryParam("limit")
    @Parameter(description = "Asks for fewer rows than the most")
    private @Nullable String limit;

    @Context
    @SuppressWarnings("NullAway.Init")
    private UriInfo address;

    public static int rows(@Nullable String limit, int rowsMax) {
        return limit == null ? rowsMax : Math.min(rowsMax, number("limit", limit, 1));
    }

    public static int number(String name, String digits, int least) {
        if (!digits.matches("[0-9]{1,9}") || Integer.parseInt(digits) < least) {
            throw RequestValidation.refuse(
                    "FIELD_FORM",
                    "The parameter \"" + name + "\" must be a whole number from " + least + " to 999999999.");
        }
        return Integer.parseInt(digits);
    }

    /** The header {@code Link} to the same list, with one parameter replaced. */
    public static String linkToNext(UriInfo address, String parameter, Object value) {
        StringBuilder next = new StringBuilder(address.getRequestUri().getRawPath() + "?" + parameter + "=" + value);
        new TreeMap<>(address.getQueryParameters())
                .forEach((name, values) -> values.stream()
                        .filter(one -> !name.equals(parameter))
                        .forEach(one -> next.append('&')
                                .append(encoded(name))
                                .append('=')
                                .append(encoded(one))));
        return "<" + next + ">; rel=\"next\"";
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** @param from gives the rows from an offset on */
    public <T> List<T> read(int rowsMax, IntFunction<List<T>> from) {
        int rows = rows(limit, rowsMax);
        return from.apply(first()).stream().limit(rows).toList();
    }

    /** The whole answer for a plain list. */
    public <T> Response list(int rowsMax, IntFunction<List<T>> from, Function<T, ? extends Record> row) {
        List<T> some = read(rowsMax, from);
        return answer(rowsMax, some.stream().map(row).toList(), some.size());
    }

    /** @param given how many rows the body has */
    public Response answer(int rowsMax, Object body, int given) {
        Response.ResponseBuilder answer = Response.ok(body);
        return (given < rows(limit, rowsMax)
                        ? answer
                        : answer.header("Link", linkToNext(address, "offset", first() + given)))
                .build();
    }

    private int first() {
        return offset == null ? 0 : number("offset", offset, 0);
    }
}
