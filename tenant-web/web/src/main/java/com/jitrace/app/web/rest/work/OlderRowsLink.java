package com.jitrace.app.web.rest.work;

import com.jitrace.app.web.rest.RequestValidation;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists that begin with the newest row: a full answer has a {@code Link} whose {@code ?before=} gives the older rows (RFC 8288). */
final class OlderRowsLink {
    static final String LINK = "In a full answer: the address of the older rows, with rel=\"next\"";
    static final String BEFORE = "Only rows that are older than the one with this id";

    private OlderRowsLink() {}

    /** The id that {@code ?before=} names in a list whose ids are rising numbers. */
    static long before(@Nullable String id) {
        if (id == null) {
            return Long.MAX_VALUE;
        } else if (!id.matches("[0-9]{1,18}")) {
            throw unknownRow();
        }
        return Long.parseLong(id);
    }

    static WebApplicationException unknownRow() {
        return RequestValidation.refuse("FIELD_FORM", "The parameter \"before\" must be the id of a row of this list.");
    }

    /** @param olderThan the address of the rows after this one, below /api/v1/ */
    static <T> Response answer(List<T> rows, int rowsMax, Function<T, String> olderThan) {
        Response.ResponseBuilder answer = Response.ok(rows);
        if (rows.size() >= rowsMax) {
            answer = answer.header("Link", "</api/v1/" + olderThan.apply(rows.getLast()) + ">; rel=\"next\"");
        }
        return answer.build();
    }
}
