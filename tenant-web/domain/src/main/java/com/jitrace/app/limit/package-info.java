/** Bounds the memory that requests take, each alone and all together, and shares it between their owners; knows nothing of JiTrace.
 *
 * <p>use case → <b>limit</b> → expensive step
 *
 * <h2>Slots and reading memory</h2>
 *
 * <table>
 *   <tr><th>memory-intensive work <th>share of one owner, per web node <th>longest wait
 *   <tr><td>bodies above 512 KiB <td>one for each 64 MiB of reading memory <td>10 s
 *   <tr><td>the same without sign-in <td>one for each 128 MiB of reading memory <td>10 s
 *   <tr><td>files of routes above 512 KiB <td>one for each 128 MiB of reading memory <td>10 s
 *   <tr><td>binding JSON with more than about 1,000 values or 30 KB <td>2 <td>10 s
 *   <tr><td>sign-in forms <td>one for each processor <td>30 s
 *   <tr><td>hashing passwords, 19 MiB each <td>4 <td>5 s
 *   <tr><td>decoding pictures <td>2; only 1 for WebP and progressive JPEG <td>10 s
 *   <tr><td>checking large tables <td>2 <td>10 s
 *   <tr><td>reading tables of up to 256 KiB <td>2 <td>10 s
 *   <tr><td>receiving ZIP files <td>2, and 1 for an organisation <td>1 s
 *   <tr><td>receiving documents and videos <td>4 <td>1 s
 *   <tr><td>writing dossiers <td>1 <td>10 s
 *   <tr><td>rendering report PDFs <td>2 <td>3 s
 *   <tr><td>rendering evidence PDFs for cases <td>2 <td>5 s
 *   <tr><td>looking up the token of a brand's own domain <td>2 <td>1 s
 *   <tr><td>rendering certificates <td>1 <td>10 s
 * </table>
 *
 * <p>A request that gets no slot in time changes nothing and returns 503 with {@code Retry-After}; pages show a
 * message. Use a slot for any work that needs more than about 10 MB, and acquire it outside transactions.
 *
 * <p><strong>Shares.</strong> A thread works for a {@code SlotOwner}: the organisation of its request or background
 * turn, or all visitors together. Each pool has a spare slot beyond the share, for an owner that holds none, so one
 * owner cannot fill it. The owner that holds least is served first, and equal ones take turns. Up to 64 callers wait,
 * and beyond that four of each owner. Database connections are shared in the same way, and so are the
 * processors, through {@code ProcessorTurns}.
 *
 * <p><strong>Reading memory</strong> is the heap beyond the first 200 MiB. Tables, pictures, JSON, EPCIS documents and
 * connectors share it. Before one of them reads, it reserves what its input can take, such as 128 MiB for a large table,
 * and gives back what the table turns out not to need. Needs of up to 8 MiB are not reserved, so small files never wait
 * for large ones. An owner's further reservation must leave a tenth free. A request waits up to 10 s, and an import job
 * as long as it takes. So a heap of 256 MB reads one large file at a time, and other large ones get 503 meanwhile.
 */
@NullMarked
package com.jitrace.app.limit;

import org.jspecify.annotations.NullMarked;
