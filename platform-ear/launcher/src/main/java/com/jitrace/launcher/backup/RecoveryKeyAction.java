package com.jitrace.launcher.backup;

/** What the command {@code recovery-key} is asked to do. */
public enum RecoveryKeyAction {
    SHOW,
    CONFIRM,
    NEW,
    USE
}
