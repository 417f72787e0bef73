/**
 * What a brand's people do about an alert: assign it, add notes, photos and consumers' reports, mark codes, and decide.
 *
 * <p>alert → casefacts → <b>casework</b> → question, evidence
 */
@NullMarked
package com.jitrace.app.channel.casework;

import org.jspecify.annotations.NullMarked;
