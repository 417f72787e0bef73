/**
 * Sends signed messages to an organisation's own systems until they are taken, in the form of Standard Webhooks.
 *
 * <p>event log, subscriptions → <b>webhook</b> → outbound
 *
 * <h2>Group chats</h2>
 *
 * <p>The address lets anyone write into the group. It is stored encrypted, like the signing secret, and pages, answers
 * and logs show only its host. To keep both in a change, leave them empty or send the shortened address back. A new
 * address needs its secret again, and the format cannot change.
 *
 * <table>
 *   <tr><th>{@code format} <th>body <th>success <th>too fast, and the pause
 *   <tr><td>{@code SLACK} <td>{@code text}, without formatting <td>2xx <td>429, as {@code Retry-After} asks
 *   <tr><td>{@code TEAMS} <td>an Adaptive Card 1.2 in {@code attachments} <td>2xx <td>the same
 *   <tr><td>{@code WECOM} <td>{@code msgtype} {@code text} <td>{@code errcode} 0 <td>{@code errcode} 45009, 1 minute
 *   <tr><td>{@code DINGTALK} <td>the same; {@code timestamp} and {@code sign} in the address <td>{@code errcode} 0
 *       <td>{@code errcode} 130101, 10 minutes
 *   <tr><td>{@code FEISHU} <td>{@code msg_type} {@code text}, with {@code timestamp} and {@code sign} <td>{@code code}
 *       0 <td>{@code code} 11232, 1 minute
 * </table>
 *
 * <p>The last three report errors with status 200. Any code but 0 is a failure, and the log shows the service's
 * answer.
 */
@NullMarked
package com.jitrace.app.exchange.webhook;

import org.jspecify.annotations.NullMarked;
