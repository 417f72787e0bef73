package com.jitrace.app.web.rest;

import jakarta.json.JsonValue;
import jakarta.ws.rs.core.Response;
import org.jspecify.annotations.Nullable;

/** Lists that are longer than one answer: {@code ?offset=} asks for later rows, and a full answer has a {@code Link} to them (RFC 8288). */
record Slice(String path, int offset, int rowsMax) {
    static Slice of(String path, @Nullable String offset, int rowsMax) {
        if (offset != null && !offset.matches("[0-9]{1,9}")) {
            throw Requests.refuse("FIELD_FORM", "The parameter \"offset\" must be a whole number from 0 to 999999999.");
        }
        return new Slice(path, offset == null ? 0 : Integer.parseInt(offset), rowsMax);
    }

    Response answer(JsonValue body, int rows) {
        Response.ResponseBuilder answer = Response.ok(body);
        return (rows < rowsMax
                        ? answer
                        : answer.header(
                                "Link", "</api/v1/" + path + "?offset=" + (offset + rowsMax) + ">; rel=\"next\""))
                .build();
    }
}
