package com.jitrace.chain.cli;

import java.io.IOException;

/** A node refuses a file with status 403, as a closed chain does with its entries. */
final class NodeAccessDeniedException extends IOException {
    private static final long serialVersionUID = 1L;

    NodeAccessDeniedException(String message) {
        super(message);
    }
}
