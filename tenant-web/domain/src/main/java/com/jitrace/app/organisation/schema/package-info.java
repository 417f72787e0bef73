/**
 * Lets each package declare its tables once: whether they are exported, how long their rows are kept, and whether caches follow their changes.
 *
 * <p>owner → <b>schema</b> → export, retention
 */
@NullMarked
package com.jitrace.app.organisation.schema;

import org.jspecify.annotations.NullMarked;
