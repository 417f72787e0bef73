/**
 * Counts how often and from which regions a code was checked, and scores whether it is on more than one item; stores no names, addresses or
 * places finer than a city or county.
 *
 * <p>visit → <b>scananalysis</b> → verification, alerts
 */
@NullMarked
package com.jitrace.app.consumer.scananalysis;

import org.jspecify.annotations.NullMarked;
