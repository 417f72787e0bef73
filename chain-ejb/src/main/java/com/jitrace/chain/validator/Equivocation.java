package com.jitrace.chain.validator;

import com.jitrace.chain.checkpoint.VerificationKey;

/**
 * Two checkpoint texts of one size with different roots, both signed by one key. Everyone can verify it, and an honest validator never causes it.
 *
 * @param first C2SP signed note with that validator's line
 * @param second the contradicting one
 */
public record Equivocation(VerificationKey vkey, String first, String second) {}
