/** A brand's products, with their pictures, documents and videos.
 *
 * <p>client → security → <b>rest.catalogue</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.catalogue;

import org.jspecify.annotations.NullMarked;
