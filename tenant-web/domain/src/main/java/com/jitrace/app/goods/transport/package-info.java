/**
 * Follows shipments on their way: forwarders, waypoints, and their commitments. They are stored once, in the database of the goods' brand.
 *
 * <p>shipment → <b>transport</b> → note on the chain, alert, dossier
 */
@NullMarked
package com.jitrace.app.goods.transport;

import org.jspecify.annotations.NullMarked;
