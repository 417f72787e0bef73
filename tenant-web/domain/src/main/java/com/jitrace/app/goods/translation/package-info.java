/**
 * Stores a brand's translations of its own texts, by their wording.
 *
 * <p>page or file → <b>translation</b> → public page, recall
 */
@NullMarked
package com.jitrace.app.goods.translation;

import org.jspecify.annotations.NullMarked;
