/** Serves the REST interface and the resolver from the domain's TestApplication, in the process of the tests. A test begins with a TestBrand.
 *
 * <p>a test → <b>testing</b> → filters → resources → use cases
 */
@NullMarked
package com.jitrace.app.web.testing;

import org.jspecify.annotations.NullMarked;
