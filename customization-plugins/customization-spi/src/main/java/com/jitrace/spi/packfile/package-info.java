/**
 * The fields, steps and rules of a pack as data: reads, checks and writes such a file, and makes a pack of it.
 *
 * <p>pack file → <b>spi.packfile</b> → pack
 */
@NullMarked
package com.jitrace.spi.packfile;

import org.jspecify.annotations.NullMarked;
