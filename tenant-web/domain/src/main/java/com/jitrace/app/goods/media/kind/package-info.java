/** Determines the kind of a file from its bytes and checks it to its end; knows no file names, no database and no web.
 *
 * <p>upload → media → <b>kind</b>
 *
 * <h2>Uploaded files</h2>
 *
 * <ul>
 *   <li>A file's type is detected by reading its whole content. Its name and declared type are ignored.
 *   <li><strong>Pictures</strong> are rotated upright and re-encoded without metadata; the original is never served.
 *       The limit is 100 megapixels, or 30 for WebP and progressive JPEG. The decoder subsamples large pictures, so
 *       that the result takes at most 32 MiB, and a fifth of the reading memory. A WebP picture that is lossless or
 *       transparent is decoded as a whole, and is refused unless the reading memory has 32 MiB and 18 bytes for each
 *       pixel: a heap of 256 MB takes 1.3 megapixels.
 *   <li>PDFBox opens a <strong>PDF</strong> and reads each of its objects. It is refused if it needs a password, or
 *       has scripts, launch actions, forms that submit data, or attached files other than data. The check gets 12
 *       seconds, and the reading memory up to 256 MiB.
 *   <li>An <strong>MP4 or WebM</strong> file must have a video track, and its structure must end exactly at the end of
 *       the file. An MP4 must not contain the location where it was filmed.
 *   <li>These checks have limits: video and audio streams are not decoded, and a fragmented MP4 or live WebM that was
 *       cut between two fragments looks complete. Documents are therefore served as attachments, and videos under a
 *       content security policy that forbids scripts.
 *   <li>The server never decodes QR codes from pictures, because a crafted picture can make a decoder hang. The floor
 *       plan forbids the decoder's classes. The browser decodes them, in a worker with its own content security
 *       policy.
 *   <li>An XLS workbook is read record by record, with the same limits on its rows and text. It may have 300,000
 *       different texts and 1,000 sheets, and 300,000 cells in a sheet that is not stored row by row.
 *   <li>The XLSX library has no limits of its own, so {@code BoundedWorkbook} gives it a size-limited copy of the
 *       values and formats. Reading stops at the row limit, 64 MiB unpacked, the expected columns, 32,767 characters
 *       per cell, or 12 MiB of text in total. A shared string counts once for each cell that uses it. Numbers may have
 *       exponents up to 308. The ZIP file's directory may have 1 MiB, and the XML 10,000 different names.
 * </ul>
 */
@NullMarked
package com.jitrace.app.goods.media.kind;

import org.jspecify.annotations.NullMarked;
