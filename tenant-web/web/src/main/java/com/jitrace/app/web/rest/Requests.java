package com.jitrace.app.web.rest;

import com.jitrace.app.geo.TypedPlace;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.WrittenTime;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestProblems;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.UriInfo;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the fields of a JSON request; a missing or invalid field is answered with 400 and its name. */
public final class Requests {
    public static final String WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private Requests() {}

    public static String text(JsonObject request, String field) {
        return optionalText(request, field)
                .orElseThrow(() -> refuse("FIELD_MISSING", "The field \"" + field + "\" is missing."));
    }

    public static Optional<String> optionalText(JsonObject request, String field) {
        JsonValue value = request.get(field);
        if (value == null || value == JsonValue.NULL) {
            return Optional.empty();
        }
        if (value instanceof JsonString string) {
            return Optional.of(string.getString());
        }
        throw refuse("FIELD_FORM", "The field \"" + field + "\" must be text.");
    }

    public static int whole(JsonObject request, String field) {
        return Math.toIntExact(longWhole(request, field, Integer.MAX_VALUE));
    }

    public static long longWhole(JsonObject request, String field, long max) {
        JsonValue value = request.get(field);
        if (value instanceof JsonNumber number && number.isIntegral()) {
            java.math.BigInteger whole = number.bigIntegerValue();
            if (whole.signum() >= 0 && whole.compareTo(java.math.BigInteger.valueOf(max)) <= 0) {
                return whole.longValue();
            }
        }
        throw refuse("FIELD_FORM", "The field \"" + field + "\" must be a whole number from 0 to " + max + ".");
    }

    public static List<String> texts(JsonObject request, String field) {
        JsonValue value = request.get(field);
        if (!(value instanceof JsonArray array)) {
            throw refuse("FIELD_FORM", "The field \"" + field + "\" must be a list of texts.");
        }
        List<String> texts = new ArrayList<>();
        for (JsonValue one : array) {
            if (!(one instanceof JsonString string)) {
                throw refuse("FIELD_FORM", "The field \"" + field + "\" must be a list of texts.");
            }
            texts.add(string.getString());
        }
        return texts;
    }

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

    /** Milliseconds since 1970, from such a number or from a written time, which is UTC unless it has an offset. */
    public static long time(JsonValue value, String field, long now) {
        if (value instanceof JsonNumber) {
            return BodyForm.whole(value, field, Long.MAX_VALUE).longValue();
        }
        List<WrittenTime> meanings = value instanceof JsonString text ? WrittenTime.meanings(text.getString()) : List.of();
        if (meanings.size() != 1) {
            throw wrongForm(field, "a time like 2026-12-18T14:00:00+01:00");
        }
        return meanings.getFirst().millis(ZoneOffset.UTC, now);
    }

    /** The tag of the language that a translation names. */
    public static String languageTag(String named) {
        return Language.named(named)
                .orElseThrow(() -> refuse("FIELD_FORM", "The language of a translation is \"en\" or \"zh-CN\"."))
                .tag();
    }

    public static WebApplicationException missing(String field) {
        return refuse("FIELD_MISSING", "The field \"" + field + "\" is missing.");
    }

    /** @param form ends the sentence "The field must be" */
    public static WebApplicationException wrongForm(String field, String form) {
        return refuse("FIELD_FORM", "The field \"" + field + "\" must be " + form + ".");
    }

    /** That of {@code ?lang=}, else English. Accept-Language does not count, because programs send it unasked. */
    public static Language language(UriInfo address) {
        return Language.choose(Optional.ofNullable(address.getQueryParameters().getFirst("lang")), Optional.empty());
    }

    public static OrganisationId organisation(String id) {
        try {
            return new OrganisationId(id);
        } catch (IllegalArgumentException e) {
            throw notFound();
        }
    }

    /** {@code {"codes":["…"]}} or {@code {"batch":"7F3KQ","first":0,"last":99}} or {@code {"unit":"id or SSCC"}}. */
    public static Selection selection(JsonObject request) {
        if (request.containsKey("codes")) {
            return new Selection.Codes(texts(request, "codes"));
        }
        if (request.containsKey("unit")) {
            return new Selection.OfUnit(text(request, "unit"));
        }
        if (!request.containsKey("batch")) {
            throw refuse(
                    "FIELD_MISSING",
                    "Name the goods: \"codes\" (codes and SSCCs), \"unit\", or \"batch\" with \"first\" and \"last\".");
        }
        return new Selection.Range(text(request, "batch"), whole(request, "first"), whole(request, "last"));
    }

    public static Optional<PlaceInput> where(JsonObject request) {
        if (!request.containsKey("region")) {
            return Optional.empty();
        }
        Optional<PlaceInput> where = PlaceInput.read(
                new TypedPlace(
                                text(request, "region"),
                                optionalText(request, "city").orElse(""))
                        .certain()
                        .orElse(""),
                optionalText(request, "city").orElse(""));
        if (where.isEmpty()) {
            throw refuse(
                    "PLACE",
                    "The region must be an ISO 3166-2 code like FR-ARA or a name that only one region has, the city up to 80 characters.");
        }
        return where;
    }

    public static WebApplicationException refuse(String code, String detail) {
        return new WebApplicationException(RestProblems.response(new Problem(400, code, "Bad request", detail)));
    }

    public static WebApplicationException notFound() {
        return new WebApplicationException(RestProblems.response(Problem.of(404)));
    }
}
