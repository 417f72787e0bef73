package com.jitrace.app.consumer.push;

/**
 * A message for one browser.
 *
 * @param urgent whether it may wake a phone that saves power
 */
public record PushMessage(PushAddress to, String content, boolean urgent) {}
