/**
 * The page of a case, a code's mark on its item's page, and a partner's answers to questions.
 *
 * <p>browser → security → <b>console.cases</b> → casework, question
 */
@NullMarked
package com.jitrace.app.web.console.cases;

import org.jspecify.annotations.NullMarked;
