/**
 * Knows the installed industry packs and what each brand has chosen, and is the only caller of their code.
 *
 * <p>plugin folder → <b>extension</b> → catalogue, movements, verdicts
 *
 * <h2>When a pack fails</h2>
 *
 * <table>
 *   <tr><th>method <th>returns at most <th>if it throws, hangs or returns more
 *   <tr><td>declarations <td>200 in each list <td>the pack is left out
 *   <tr><td>{@code template} <td> <td>after 15 seconds at most, the pack is not offered as a template
 *   <tr><td>{@code checkTogether} <td>200 problems <td>the product is not saved
 *   <tr><td>{@code checkStep} <td>20 findings <td>the step is recorded with a warning, or refused if the brand has
 *       chosen that
 *   <tr><td>{@code reactTo} <td>20 findings <td>the brand is told that the step was not checked
 *   <tr><td>{@code verdictReasons} <td>20 findings <td>the verdict says that the pack's checks are missing
 *   <tr><td>{@code consumerSections} <td>10 sections, 500 rows, 100,000 characters <td>the page is shown without them
 *   <tr><td>{@code electronicLabel} <td>the same <td>503
 *   <tr><td>{@code labelLines} <td>3 lines of 60 characters <td>the export fails
 *   <tr><td>{@code requiresQrCode} <td> <td>a DataMatrix gets no warning
 *   <tr><td>{@code reportRows} <td>500 rows a step, 64 million characters a file <td>the job fails
 * </table>
 */
@NullMarked
package com.jitrace.app.extension;

import org.jspecify.annotations.NullMarked;
