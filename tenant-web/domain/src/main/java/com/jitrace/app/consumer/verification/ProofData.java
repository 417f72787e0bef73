package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.adoption.AdoptedSerialLookup;
import com.jitrace.app.goods.code.CodeLookup;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The input for a proof from the brand's database, read together with the verdict.
 *
 * @param opening of the code's commitment
 * @param leaves log indices of the entries about the item, ascending
 * @param units ids of the units that contained it
 * @param said contents of commitments, and the product data
 */
public record ProofData(
        CodeLookup.CodeOpening opening,
        SortedSet<Long> leaves,
        SortedSet<String> units,
        VerdictProof.Said said,
        Optional<AdoptedSerialLookup.SerialOpening> serial) {}
