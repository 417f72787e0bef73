package com.jitrace.app.web.rest;

import jakarta.ws.rs.ext.ParamConverter;
import jakarta.ws.rs.ext.ParamConverterProvider;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Passes text parameters on unchanged. Without it, Jersey searches a converter by reflection for each field of a {@code @BeanParam} in each request. */
@Provider
public class StringParameterConverter implements ParamConverterProvider {
    @Override
    public <T> @Nullable ParamConverter<T> getConverter(Class<T> type, Type genericType, Annotation[] annotations) {
        if (type != String.class) {
            return null;
        }
        return new ParamConverter<>() {
            @Override
            public T fromString(String value) {
                return type.cast(value);
            }

            @Override
            public String toString(T value) {
                return value.toString();
            }
        };
    }
}
