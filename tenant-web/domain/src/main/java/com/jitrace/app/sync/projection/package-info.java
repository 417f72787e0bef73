/** Writes certified blocks into the read model of each organisation that may see them, one transaction per database.
 *
 * <p>chain gateway → <b>projection</b> → readmodel → pages
 *
 * <h2>Requests wait for the projection</h2>
 *
 * <p>Each read model follows the chain at its own pace, so a shipment can be final for its sender before the
 * receiver's read model has it. A signed-in request to REST, EPCIS or the console therefore waits until its
 * organisation has the entries of others that were final when the request arrived. A request for a receipt code also
 * waits for the brand's read model.
 *
 * <ul>
 *   <li>The wait ends after five seconds, and the request is answered from what is there. Later requests do not wait
 *       until that read model has caught up. Neither do they while its database fails.
 *   <li>A node that is the only validator waits up to 100 ms for the routing of its newest block, and needs a query
 *       only if that takes longer. Any other node reads one row of the control database per request, because another
 *       web node may be ahead.
 *   <li>Consumers' requests do not wait. What subscribers make of an entry, such as alerts and notifications, can also
 *       come later.
 * </ul>
 */
@NullMarked
package com.jitrace.app.sync.projection;

import org.jspecify.annotations.NullMarked;
