package com.jitrace.chain.node;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.epoch.EpochDocuments;

/**
 * The stored chain of one node, with its genesis and identity: enough to read and verify the chain without a clock or peers.
 *
 * @param epochs the operators' documents that are installed on this node
 */
public record StoredChain(
        Genesis genesis, EpochDocuments epochs, NodeIdentity identity, BlockStore blocks, StateStore state) {}
