/** Signs the lists with which tills refuse recalled and other stopped items without a network (docs/spec/recall-list.md).
 *
 * <p>recall → readmodel → <b>recalllist</b> → till
 */
@NullMarked
package com.jitrace.app.supply.recalllist;

import org.jspecify.annotations.NullMarked;
