package com.jitrace.chain.gateway;

import java.util.Optional;

/**
 * The end of the chain on this node.
 *
 * @param height of the last certified block; 0 before the first
 * @param size of the log after it
 * @param time of that block, milliseconds UTC; 0 before the first
 * @param haltReason why this node has halted, if it has
 */
public record ChainHead(long height, long size, long time, Optional<String> haltReason) {}
