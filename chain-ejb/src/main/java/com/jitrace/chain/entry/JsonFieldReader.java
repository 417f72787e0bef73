package com.jitrace.chain.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads the fields of one object and checks the form of each. {@link #end} then refuses every field that was not read. */
final class JsonFieldReader {
    /** One bit of a long marks each field that was read; no statement has as many fields. */
    private static final int FIELDS_MAX = Long.SIZE;

    private final CanonicalJson object;
    private long taken;

    JsonFieldReader(CanonicalJson object) {
        this.object = object;
        if (object.size() > FIELDS_MAX) {
            throw MalformedStatementException.form("more than " + FIELDS_MAX + " fields");
        }
    }

    Optional<String> optional(String name, UnaryOperator<String> form) {
        return value(name).map(value -> {
            if (!(value instanceof Json.Text text)) {
                throw MalformedStatementException.form(name + " is not a text");
            }
            return form.apply(text.value());
        });
    }

    String text(String name, UnaryOperator<String> form) {
        return optional(name, form).orElseThrow(() -> missing(name));
    }

    /** A text whose form the caller checks. */
    String text(String name) {
        return text(name, UnaryOperator.identity());
    }

    String id(String name) {
        return text(name, ValueFormatChecks::id);
    }

    String hash(String name) {
        return text(name, ValueFormatChecks::hash);
    }

    Optional<Long> optionalWhole(String name, long min, long max) {
        return value(name).map(value -> {
            if (!(value instanceof Json.Whole whole)) {
                throw MalformedStatementException.form(name + " is not a number");
            }
            return ValueFormatChecks.between(name, whole.value(), min, max);
        });
    }

    long whole(String name, long min, long max) {
        return optionalWhole(name, min, max).orElseThrow(() -> missing(name));
    }

    long time(String name) {
        return whole(name, 0, ChainLimits.NUMBER_MAX);
    }

    Optional<CanonicalJson> optionalObject(String name) {
        return value(name).map(value -> object(name, value));
    }

    CanonicalJson object(String name) {
        return optionalObject(name).orElseThrow(() -> missing(name));
    }

    Optional<List<CanonicalJson>> optionalObjects(String name) {
        return value(name).map(value -> {
            List<CanonicalJson> objects = new ArrayList<>();
            for (Json element : array(name, value).values()) {
                objects.add(object(name, element));
            }
            return objects;
        });
    }

    List<CanonicalJson> objects(String name) {
        return optionalObjects(name).orElseThrow(() -> missing(name));
    }

    /** Reads a list of texts, which must be strictly ascending. */
    Optional<List<String>> optionalTexts(String name, UnaryOperator<String> form) {
        return value(name).map(value -> {
            List<String> texts = new ArrayList<>();
            for (Json element : array(name, value).values()) {
                if (!(element instanceof Json.Text text)) {
                    throw MalformedStatementException.form(name + " holds something that is not a text");
                }
                texts.add(form.apply(text.value()));
            }
            return ValueFormatChecks.ascending(name, texts);
        });
    }

    List<String> texts(String name, UnaryOperator<String> form) {
        return optionalTexts(name, form).orElseThrow(() -> missing(name));
    }

    /** Refuses the object if it has a field that was never read. */
    void end() {
        for (int place = 0; place < object.size(); place++) {
            if ((taken & 1L << place) == 0) {
                throw MalformedStatementException.form("unknown field " + object.name(place));
            }
        }
    }

    private Optional<Json> value(String name) {
        int place = object.find(name);
        if (place < 0) {
            return Optional.empty();
        }
        taken |= 1L << place;
        return Optional.of(object.value(place));
    }

    private static CanonicalJson object(String name, Json value) {
        if (value instanceof CanonicalJson object) {
            return object;
        }
        throw MalformedStatementException.form(name + " is not an object");
    }

    private static Json.Array array(String name, Json value) {
        if (value instanceof Json.Array array) {
            return array;
        }
        throw MalformedStatementException.form(name + " is not a list");
    }

    private static MalformedStatementException missing(String name) {
        return MalformedStatementException.form("no " + name);
    }
}
