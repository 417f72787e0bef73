package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.DateTimeInput;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import jakarta.json.JsonNumber;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.ws.rs.WebApplicationException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks of a request that its record cannot state; a missing or invalid field is answered with 400 and its name. */
public final class RequestValidation {
    public static final String WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
    public static final String BINARY_WORKBOOK = "application/vnd.ms-excel";

    private RequestValidation() {}

    /** A text that only some forms of a request need. */
    public static String text(Optional<String> value, String field) {
        return value.orElseThrow(() -> missing(field));
    }

    /** A number that only some forms of a request need. */
    public static <N extends Number> N whole(Optional<N> value, String field) {
        return value.orElseThrow(() -> wrongForm(field, "a whole number from 0 to " + Integer.MAX_VALUE));
    }

    /** A list that only some forms of a request need. */
    public static List<String> texts(Optional<List<String>> value, String field) {
        return value.orElseThrow(() -> wrongForm(field, "a list of texts"));
    }

    /** Milliseconds since 1970, from such a number or from a written time, which is in this zone unless it has an offset. */
    public static long time(JsonValue value, String field, Supplier<Optional<ZoneId>> zone, long now) {
        if (value instanceof JsonNumber) {
            return RequestBodyValidator.whole(value, field, Long.MAX_VALUE).longValue();
        }
        return writtenTime(value)
                .orElseThrow(() -> wrongForm(field, "a time like 2026-12-18T14:00:00+01:00"))
                .millis(zone, now)
                .orElseThrow(() -> refuse(
                        "TIME_ZONE",
                        "The field \"" + field + "\": "
                                + Texts.in(Language.ENGLISH).say("time.no-zone")));
    }

    /** Empty unless the value is a text that means one time. */
    public static Optional<DateTimeInput> writtenTime(JsonValue value) {
        List<DateTimeInput> meanings =
                value instanceof JsonString text ? DateTimeInput.meanings(text.getString()) : List.of();
        return meanings.size() == 1 ? Optional.of(meanings.getFirst()) : Optional.empty();
    }

    /** The tag of the language that a translation names. */
    public static String languageTag(String named) {
        return Language.ofTag(named)
                .or(() -> Language.named(named))
                .orElseThrow(
                        () -> refuse("FIELD_FORM", "The language of a translation is a tag like \"fr\" or \"pt-BR\"."))
                .tag();
    }

    public static WebApplicationException missing(String field) {
        return refuse("FIELD_MISSING", "The field \"" + field + "\" is missing.");
    }

    /** @param form ends the sentence "The field must be" */
    public static WebApplicationException wrongForm(String field, String form) {
        return refuse("FIELD_FORM", "The field \"" + field + "\" must be " + form + ".");
    }

    public static WebApplicationException unknownEventType(String type) {
        return refuse("TYPE_UNKNOWN", Texts.in(Language.ENGLISH).say("webhook.type-unknown", type));
    }

    /** Refuses a parameter that is neither empty nor one of the known names. */
    public static void requireOneOf(String parameter, String value, List<String> known) {
        if (!value.isEmpty() && !known.contains(value)) {
            throw refuse(
                    "FIELD_FORM",
                    "The parameter \"" + parameter + "\" cannot be \"" + value + "\". It takes "
                            + String.join(", ", known) + ".");
        }
    }

    public static OrganisationId organisation(String id) {
        try {
            return new OrganisationId(id);
        } catch (IllegalArgumentException e) {
            throw notFound();
        }
    }

    public static WebApplicationException refuse(String code, String detail) {
        return new WebApplicationException(RestExceptionMapper.response(new Problem(400, code, "Bad request", detail)));
    }

    public static WebApplicationException notFound() {
        return new WebApplicationException(RestExceptionMapper.response(Problem.of(404)));
    }
}
