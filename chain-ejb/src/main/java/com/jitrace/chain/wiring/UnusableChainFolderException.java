package com.jitrace.chain.wiring;

import java.io.IOException;

/** A node's folder lacks its chain, or has files that this version cannot use. Starting the node again does not help. */
public final class UnusableChainFolderException extends IOException {
    private static final long serialVersionUID = 1L;

    UnusableChainFolderException(String why) {
        super(why);
    }

    UnusableChainFolderException(String why, Throwable cause) {
        super(why, cause);
    }
}
