package com.jitrace.app.web.security.operation;

import com.jitrace.app.organisation.account.ApiKeyScope;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The scope that an API key needs for a REST method. Without this annotation a GET needs {@link ApiKeyScope#READ} and every other method {@link ApiKeyScope#ALL},
 * so a new change is closed to restricted keys.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RequiredApiScope {
    ApiKeyScope value();
}
