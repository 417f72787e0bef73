package com.jitrace.chain.cli;

import org.junit.jupiter.api.Tag;

/** Changes every byte of a dossier, where {@link DossierVerifierTest} takes a sample. */
@Tag("deep-chain")
@Tag("computing")
class EveryDossierByteIT extends DossierVerifierTest {
    @Override
    int stepBytes() {
        return 1;
    }
}
