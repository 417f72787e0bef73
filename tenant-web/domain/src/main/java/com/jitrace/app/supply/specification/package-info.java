/**
 * A manufacturer's requirements for a part number, and how measured values deviate from them; knows no database.
 *
 * <p><b>specification</b> → part → registration
 */
@NullMarked
package com.jitrace.app.supply.specification;

import org.jspecify.annotations.NullMarked;
