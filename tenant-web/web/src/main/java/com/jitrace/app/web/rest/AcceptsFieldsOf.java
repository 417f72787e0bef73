package com.jitrace.app.web.rest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets a program send an answer back as this request: the answer's further fields are ignored, at any depth. Use it only where the answer has each
 * field of the request, because otherwise an ignored field could be meant to stand for one.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface AcceptsFieldsOf {
    Class<? extends Record> value();
}
