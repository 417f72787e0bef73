package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.rest.RequestBodies;
import com.jitrace.app.web.rest.Requests;
import jakarta.annotation.Priority;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Binds the bodies that have the field "for". No record component can have that name, and {@link RequestBodies} goes by the components' names. */
@Provider
@Priority(Priorities.USER - 1) // before RequestBodies
public class SignedRequestBodies implements ReaderInterceptor {
    @Override
    public @Nullable Object aroundReadFrom(ReaderInterceptorContext context) throws IOException {
        Class<?> type = context.getType();
        if (type != SignedRequest.class && type != OfferRequest.class) {
            return context.proceed();
        }
        context.setType(JsonObject.class);
        context.setGenericType(JsonObject.class);
        if (!(context.proceed() instanceof JsonObject json)) {
            throw new BadRequestException();
        }
        String subject = Requests.text(text(json, "for"), "for");
        long notAfter = notAfter(json);
        String sig = Requests.text(text(json, "sig"), "sig");
        return type == SignedRequest.class
                ? new SignedRequest(subject, notAfter, sig)
                : new OfferRequest(subject, notAfter, sig, text(json, "offerSig"));
    }

    private static Optional<String> text(Map<String, JsonValue> fields, String name) {
        JsonValue value = fields.getOrDefault(name, JsonValue.NULL);
        if (value instanceof JsonString text) {
            return Optional.of(text.getString());
        } else if (value.getValueType() != JsonValue.ValueType.NULL) {
            throw Requests.wrongForm(name, "text");
        }
        return Optional.empty();
    }

    private static long notAfter(Map<String, JsonValue> fields) {
        if (fields.get("notAfter") instanceof JsonNumber number
                && number.isIntegral()
                && number.bigIntegerValue().signum() >= 0
                && number.bigIntegerValue().bitLength() < Long.SIZE) {
            return number.longValue();
        }
        throw Requests.wrongForm("notAfter", "a whole number from 0 to " + Long.MAX_VALUE);
    }
}
