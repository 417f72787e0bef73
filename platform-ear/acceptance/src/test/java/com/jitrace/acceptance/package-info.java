/** Tests of the assembled product from outside: started, stopped, killed, and used by browsers and API clients.
 *
 * <p>launcher → running product ← <b>acceptance</b>
 *
 * <h2>The journeys</h2>
 *
 * <table>
 *   <tr><th>class <th>covers
 *   <tr><td>{@code BrandJourneyIT} <td>catalogue, codes, labels, partners, alerts, cases, recalls, people
 *   <tr><td>{@code ConsumerJourneyIT} <td>verdicts, proofs, passports, and the owner's app
 *   <tr><td>{@code ShopJourneyIT} <td>till, packing line, scans and files
 *   <tr><td>{@code SupplierAndClerkJourneyIT} <td>parts from the supplier through gate and assembly to a quality
 *       notice
 *   <tr><td>{@code IntegratorJourneyIT} <td>REST, EPCIS, webhooks, routes and the server's HTTP rules
 *   <tr><td>{@code OperatorJourneyIT} <td>an empty installation under a public name, its first brand, accounts
 *   <tr><td>{@code EveryPageIT} <td>each page and dialog of each role, with the accessibility check
 *   <tr><td>{@code ReleasedDataIT}, {@code EarIT}, {@code PacksInContainerIT} <td>the newest release's data, the EAR
 *       on GlassFish with a released pack and a sale, a pack under Arquillian
 * </table>
 *
 * <p>Each of two test processes keeps one product and one Chromium, because a start takes longer than most tests. A
 * class gets a brand of its own there, and a client address of its own, so that data and limits do not mix and the
 * order of the classes does not matter:
 *
 * <pre>
 * &#64;RegisterExtension
 * static final FreshBrand site = new FreshBrand();
 *
 * &#64;Test
 * void aSaleNeedsARegion() {
 *     try (Desk shop = Desk.signIn(site, "distributor")) {
 *         shop.open("goods").fill("codes", code).click("sell").isRefused("Choose the region");
 *     }
 * }
 * </pre>
 *
 * <p>The brand has three products, an authorised partner, and people in each role of the demo.
 * {@code FreshBrand.withItems()} adds an item in each state. Take names and numbers from the site
 * ({@code brandName()}, {@code partnerName()}, {@code gtin(4)}). The two operators are shared, so leave no proposal
 * open.
 *
 * <p>Use {@code Desk} and {@code DeskSteps.tabTo} for the console's fields. They wait until the page has made its
 * widgets and has its suggestions and rows; before a direct call of Playwright, {@code PageReadiness} does.
 *
 * <p>{@code Accessibility} runs axe in the page. Of the texts on a page that have the same colours, size and
 * backgrounds, it measures the contrast only until one passes. Chromium runs without V8's optimising compilers, which
 * cost a short-lived page more than they save, and keeps a tab's frame from one page to the next. The full size takes
 * none of these shortcuts.
 *
 * <p>A class that stops the product, or needs other settings, starts its own. {@code .ci/budget} must list it with the
 * reason; a start by another class fails. A Chromium is found or installed; Debian's {@code chromium-headless-shell}
 * is the fastest.
 */
@NullMarked
package com.jitrace.acceptance;

import org.jspecify.annotations.NullMarked;
