package com.jitrace.launcher.process;

import java.util.List;

/** Reads why a command of chain.jar has failed. */
public final class ChildRefusal {
    private static final String PREFIX = "refused: ";

    private ChildRefusal() {}

    /** The whole message, which may have several lines, without what was logged before it. Output without a refusal is returned in full. */
    public static List<String> lines(String output) {
        List<String> all = output.strip().lines().toList();
        String refusal = String.join(
                "\n", all.stream().dropWhile(line -> !line.startsWith(PREFIX)).toList());
        return refusal.isEmpty()
                ? all
                : refusal.substring(PREFIX.length()).lines().toList();
    }
}
