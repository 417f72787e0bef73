/**
 * Cases, the marks of codes, and partners' answers to questions.
 *
 * <p>client → security → <b>rest.cases</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.cases;

import org.jspecify.annotations.NullMarked;
