package com.jitrace.chain.ledger;

import com.jitrace.chain.checkpoint.ValidatorSet;

/** The validators whose quorum signs a block, and their epoch. */
public record ActiveValidators(long epoch, ValidatorSet set) {}
