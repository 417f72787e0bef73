package com.jitrace.chain.adapter.http;

/** Says who may read blocks, entries and the state. */
public interface ChainReadAccess {
    String TOKEN_HEADER = "X-JiTrace-Chain-Token";

    ChainReadAccess ANYBODY = token -> true;

    /** @param token "" if the reader has shown none */
    boolean admits(String token);
}
