package com.jitrace.app.extension;

/** How a field is filled in. */
public enum PackFieldType {
    TEXT,
    NUMBER,
    DAY,
    YES_NO,
    CHOICE
}
