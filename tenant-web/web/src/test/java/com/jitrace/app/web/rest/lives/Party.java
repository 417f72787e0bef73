package com.jitrace.app.web.rest.lives;

/** The companies of a story. The dealer never signs in, so the brand records its steps. */
enum Party {
    NOBODY,
    BRAND,
    WHOLESALER,
    SHOP,
    DEALER,
    FORGE,
    FOUNDRY
}
