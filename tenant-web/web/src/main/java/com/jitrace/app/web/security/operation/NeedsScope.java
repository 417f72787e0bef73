package com.jitrace.app.web.security.operation;

import com.jitrace.app.organisation.account.Scope;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The scope that an API key needs for a REST method. Without this annotation a GET needs {@link Scope#READ} and every other method {@link Scope#ALL},
 * so a new change is closed to restricted keys.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface NeedsScope {
    Scope value();
}
