/** The authoritative data on disk: append-only files of checksummed frames, certificates beside them, the watermark, and the journal of all three.
 *
 * <p>node → <b>adapter.segment</b> → disk
 */
@NullMarked
package com.jitrace.chain.adapter.segment;

import org.jspecify.annotations.NullMarked;
