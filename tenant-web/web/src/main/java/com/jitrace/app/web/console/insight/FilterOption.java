package com.jitrace.app.web.console.insight;

/** An option of a filter above a list. */
public record FilterOption(String value, String label) {}
