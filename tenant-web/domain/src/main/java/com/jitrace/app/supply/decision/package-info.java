/**
 * Decides from facts whether a scanned part or unit may come in, and gives the reasons; knows no database.
 *
 * <p>gate → <b>decision</b> → receiving
 *
 * <h2>What the gate records</h2>
 *
 * <p>The gate records an accepted part on the chain as a {@code receive} entry, and the part is in stock once that
 * entry is final. Each reason for a refusal becomes an {@code observe} entry, shown in the part's journey; waiting for
 * a record does not. The same refusal of the same part is recorded at most once in ten minutes.
 *
 * <p>Gate decisions cannot be edited, and each contains the hash of the previous one. An organisation's gates decide
 * one at a time, so two gates never accept the same part.
 */
@NullMarked
package com.jitrace.app.supply.decision;

import org.jspecify.annotations.NullMarked;
