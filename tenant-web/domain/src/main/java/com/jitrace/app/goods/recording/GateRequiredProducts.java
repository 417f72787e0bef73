package com.jitrace.app.goods.recording;

import java.util.Collection;

/**
 * Tells which products may come in only at a receiving gate. The package of the gates implements it, so that recording movements does not depend on
 * them.
 */
public interface GateRequiredProducts {
    /** Key of the text for users who try to receive such parts in another way. */
    String ONLY_AT_GATE = "receiving.only-at-gate";

    /** Whether one of these products has a receiving gate; in the caller's transaction. */
    boolean any(Collection<String> products);
}
