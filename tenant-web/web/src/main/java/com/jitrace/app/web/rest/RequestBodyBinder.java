package com.jitrace.app.web.rest;

import com.jitrace.app.json.JsonInput;
import jakarta.json.JsonObject;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Binds a JSON body to the record or map that a resource takes: {@link JsonInput} checks its limits and {@link RequestBodyValidator} its form, JSON-B binds
 * it, Bean Validation checks its constraints. A fault is answered with 400 and the field's name.
 */
@Provider
public class RequestBodyBinder implements ReaderInterceptor {
    /** Built at the first use, which keeps it out of the server's start. */
    private static final class Constraints {
        private static final Validator VALIDATOR =
                Validation.buildDefaultValidatorFactory().getValidator();
    }

    @Override
    public @Nullable Object aroundReadFrom(ReaderInterceptorContext context) throws IOException {
        Class<?> type = context.getType();
        if (!type.isRecord() && type != Map.class && type != JsonObject.class) {
            return context.proceed();
        }
        return JsonInput.of(context.getInputStream().readAllBytes()).bind(json -> {
            context.setInputStream(json);
            return read(context);
        });
    }

    private static Object read(ReaderInterceptorContext context) throws IOException {
        Class<?> type = context.getType();
        Type generic = context.getGenericType();
        context.setType(JsonObject.class);
        context.setGenericType(JsonObject.class);
        if (!(context.proceed() instanceof JsonObject json)) {
            throw new BadRequestException();
        }
        if (type == JsonObject.class) {
            return json;
        }
        if (type == Map.class) {
            return JsonBinding.JSONB.fromJson(
                    RequestBodyValidator.checked(json, generic, "").toString(), generic);
        }
        return bind(json, type, sent -> context.setProperty(SentRequestFields.ATTRIBUTE, sent));
    }

    static <T> T bind(JsonObject json, Class<T> type, Consumer<SentRequestFields> fields) {
        RequestBodyValidator form = new RequestBodyValidator(json, type, "");
        T body = JsonBinding.JSONB.fromJson(form.fitting().toString(), type);
        Map<Boolean, Set<String>> byNull =
                json.keySet().stream().collect(Collectors.partitioningBy(json::isNull, Collectors.toSet()));
        Set<String> unused = body instanceof RequestWithAlternatives alternatives
                ? alternatives.unused(byNull.getOrDefault(false, Set.of()))
                : Set.of();
        form.refuseFaults(unused);
        refuseViolations(body);
        List<String> ignored = json.keySet().stream()
                .filter(field -> unused.contains(field) && !json.isNull(field))
                .toList();
        ignored.stream()
                .filter(RequestWithAlternatives.NAMING_GOODS::contains)
                .findFirst()
                .ifPresent(field -> {
                    throw RequestValidation.refuse(
                            "FIELD_UNUSED",
                            "The field \"" + field
                                    + "\" does not apply beside the other fields. Name the goods in one way.");
                });
        List<String> withReadOnly = json.keySet().stream()
                .filter(field ->
                        ignored.contains(field) || (!json.isNull(field) && ReadOnlyFields.contains(type, field)))
                .toList();
        fields.accept(new SentRequestFields(withReadOnly, byNull.getOrDefault(true, Set.of())));
        return body;
    }

    /** A constraint's message ends the sentence "The field … must be"; the default messages would follow the server's language. */
    private static void refuseViolations(Object body) {
        Constraints.VALIDATOR.validate(body).stream()
                .min(Comparator.comparing(
                        violation -> violation.getPropertyPath().toString()))
                .ifPresent(violation -> {
                    throw RequestValidation.wrongForm(
                            violation.getPropertyPath().toString(), violation.getMessage());
                });
    }
}
