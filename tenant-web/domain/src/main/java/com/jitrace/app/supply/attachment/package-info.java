/**
 * Files on items, lots and suppliers' heats: who may attach them, their notes on the chain, and which of them an item has.
 *
 * <p>upload → <b>attachment</b> → note → rules, gate, trace, dossier, consumer's page
 */
@NullMarked
package com.jitrace.app.supply.attachment;

import org.jspecify.annotations.NullMarked;
