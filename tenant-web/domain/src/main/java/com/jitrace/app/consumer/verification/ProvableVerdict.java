package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.CheckedItem;
import java.util.Optional;

/**
 * A verdict with the input for its proof.
 *
 * @param ground empty when the verdict names no item
 * @param checked the item as its checks are counted, if there is one
 */
public record ProvableVerdict(Verdict verdict, Optional<ProofData> ground, Optional<CheckedItem> checked) {}
