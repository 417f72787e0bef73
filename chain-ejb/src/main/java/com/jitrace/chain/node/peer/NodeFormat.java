package com.jitrace.chain.node.peer;

/** The version of a node's files and of the messages between nodes. A node talks only to peers of its own version, and opens no newer files. */
public final class NodeFormat {
    /** Raise it with each release that changes the files or the messages. Files that name no version have version 1. */
    public static final int VERSION = 2;

    private NodeFormat() {}
}
