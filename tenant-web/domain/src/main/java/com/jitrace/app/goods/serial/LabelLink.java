package com.jitrace.app.goods.serial;

/** What a text is to an item, when it is neither the item's code nor its adopted serial. The chain knows nothing of it. */
public enum LabelLink {
    /** A further label that cannot be guessed, so that anybody may look it up. */
    RANDOM,
    /** A further label that only the brand's staff can look up. */
    GUESSABLE,
    /** A cap maker's inner code, which stands for the item's hidden code. */
    HIDDEN,
    /** A further label with the code or adopted serial of an item that is never released. */
    CODE
}
