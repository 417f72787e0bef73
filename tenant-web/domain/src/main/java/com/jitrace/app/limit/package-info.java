/** Bounds the memory that requests take, each alone and all together; knows nothing of JiTrace.
 *
 * <p>use case → <b>limit</b> → expensive step
 *
 * <h2>Slots and reading memory</h2>
 *
 * <table>
 *   <tr><th>memory-intensive work <th>slots per web node <th>longest wait
 *   <tr><td>bodies above 512 KiB <td>one for each 64 MiB of reading memory <td>10 s
 *   <tr><td>the same without sign-in <td>one for each 128 MiB of reading memory <td>10 s
 *   <tr><td>files of routes above 512 KiB <td>one for each 128 MiB of reading memory <td>10 s
 *   <tr><td>binding JSON with more than about 1,000 values or 30 KB <td>2 <td>10 s
 *   <tr><td>sign-in forms <td>one for each processor <td>30 s
 *   <tr><td>hashing passwords, 19 MiB each <td>4 <td>5 s
 *   <tr><td>decoding pictures <td>2; only 1 for WebP and progressive JPEG <td>10 s
 *   <tr><td>checking tables <td>2 <td>10 s
 *   <tr><td>receiving documents and videos <td>4 <td>1 s
 *   <tr><td>writing dossiers <td>1 <td>10 s
 *   <tr><td>rendering report PDFs <td>2 <td>3 s
 *   <tr><td>rendering evidence PDFs for cases <td>2 <td>5 s
 *   <tr><td>looking up the token of a brand's own domain <td>2 <td>1 s
 *   <tr><td>rendering certificates <td>1 <td>10 s
 * </table>
 *
 * <p>A request that gets no slot in time changes nothing and returns 503 with {@code Retry-After}; pages show a
 * message. {@code MemoryWorkSlots} serves callers in order of arrival and queues up to 64. Use a slot for any work that needs
 * more than about 10 MB, and acquire it outside transactions.
 *
 * <p><strong>Reading memory</strong> is the heap beyond the first 200 MiB. Tables, pictures, JSON, EPCIS documents and
 * connectors share it. Before one of them reads, it reserves what its input can take, such as 128 MiB for a table, and
 * gives it back when the table turns out to be small. Needs of up to 8 MiB are not reserved. A request waits up to 10
 * s for its share, and an import job as long as it takes. So a heap of 256 MB reads one large file at a time, and
 * other imports get 503 meanwhile.
 */
@NullMarked
package com.jitrace.app.limit;

import org.jspecify.annotations.NullMarked;
