/**
 * The interface between the platform and connectors, which translate what an ERP or a shop says; knows no socket, file or clock.
 *
 * <p>connector → <b>spi.connector</b> ← routes
 *
 * <h2>Writing a connector</h2>
 *
 * <table>
 *   <tr><th>it implements <th>to
 *   <tr><td>{@code FileConnector} <td>read deliveries or orders from the bytes of a file
 *   <tr><td>{@code PollConnector} <td>describe the requests for a page of documents, and read the answers
 *   <tr><td>{@code HookConnector} <td>check the sender's own signature, and read its message
 *   <tr><td>{@code ShopConnector}, besides one of these <td>describe the request that stores the buyer's links
 * </table>
 *
 * <p>A connector never opens files or connections itself. It returns a {@code Conversation} of up to 10 requests,
 * which the platform sends to the route's address:
 *
 * <pre>
 * public Conversation&lt;PollPage&gt; poll(Instant since, int offset, Map&lt;String, String&gt; settings) {
 *     return Conversation.call(
 *                     "/deliveries?since=" + since + "&amp;skip=" + offset,
 *                     Map.of("Authorization", "Bearer " + settings.get("token")),
 *                     "")
 *             .map(this::readPage);
 * }
 * </pre>
 *
 * <p>A system with cursors returns one in its {@code PollPage} and implements {@code pollAfter}. {@code checkSettings}
 * can refuse a route's form. Throw a {@code ConnectorFault} for problems that the route's owner can fix. Other
 * exceptions, and calls that take over 15 seconds, are shown to operators under <i>Chain and packs</i>. Your setting
 * names must differ from the platform's own. To test a connector, extend {@code ConnectorContract} from the test kit.
 */
@NullMarked
package com.jitrace.spi.connector;

import org.jspecify.annotations.NullMarked;
