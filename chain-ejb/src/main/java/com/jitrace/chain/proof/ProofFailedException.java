package com.jitrace.chain.proof;

import com.jitrace.chain.entry.MalformedStatementException;
import java.io.IOException;

/** Ends a check at the first thing that does not follow from its proof. */
public final class ProofFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ProofFailedException(String why) {
        super(why);
    }

    public static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ProofFailedException(otherwise);
        }
    }

    /** Runs a check of foreign data. A missing or malformed field fails it too, and the message gets the place in front. */
    public static <T> T at(String place, Check<T> check) throws IOException {
        try {
            return check.run();
        } catch (ProofFailedException
                | MalformedStatementException
                | IllegalArgumentException
                | IllegalStateException
                | ArithmeticException e) {
            throw new ProofFailedException(place + ": " + e.getMessage());
        }
    }

    @FunctionalInterface
    public interface Check<T> {
        T run() throws IOException;
    }
}
