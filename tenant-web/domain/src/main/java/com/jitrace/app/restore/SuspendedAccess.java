package com.jitrace.app.restore;

/** A person, key or connection that waits for an administrator. */
public record SuspendedAccess(SuspendedAccessKind kind, String id, String name) {}
