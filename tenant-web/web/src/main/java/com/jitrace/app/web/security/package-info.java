/**
 * Checks every request and protects every answer: host, method, path, body, origin, session and headers; knows no products, codes or tenants.
 *
 * <p>client → <b>security</b> → page | REST → use case
 *
 * <h2>Guarantees and their tests</h2>
 *
 * <table>
 *   <tr><th>guarantee <th>tested by
 *   <tr><td>an id that belongs to another organisation gets the same response as a random id
 *       <td>{@code IsolationSweepIT}, {@code EveryPageIT}
 *   <tr><td>goods can be shipped only to their brand and the partners that it connects
 *       <td>{@code BetweenOrganisationsIT}
 *   <tr><td>only the brand and the item's holder can read a bill of material with names
 *       <td>{@code BetweenOrganisationsIT}
 *   <tr><td>a new product's GTIN cannot be found on the chain <td>{@code GtinsOffTheChainIT}
 *   <tr><td>a closed chain hides sales from outsiders, and consumers can still check codes
 *       <td>{@code ClosedChainTest}, {@code ClosedChainIT}
 *   <tr><td>two brands do not share a partner by inviting the same name <td>{@code BetweenOrganisationsIT}
 *   <tr><td>a demoted administrator cannot take the role back <td>{@code TeamServiceTest}
 *   <tr><td>an operator cannot take over another operator's account <td>{@code TeamServiceTest}, {@code PasswordLinkTest}
 *   <tr><td>a failed sign-in has the same text, status and duration for known and unknown names
 *       <td>{@code OperatorJourneyIT}, {@code SignInTimesIT}, {@code FailedSignInsTest}
 *   <tr><td>password guessing does not lock out users in other subnets <td>{@code FailedSignInsTest}
 *   <tr><td>a link stops working when its creator loses the right to create it <td>{@code LinksOfPeopleTest},
 *       {@code TransportsIT}, {@code CodeExportsIT}
 *   <tr><td>only its opener or the brand can weaken a transport's watch <td>{@code TransportsIT}
 *   <tr><td>one network cannot accuse a partner, warn other consumers or fill an inbox <td>{@code OneSourceIT},
 *       {@code SourceNetworkCheckCountsTest}
 *   <tr><td>a request cannot be approved by an account that the requester has just created, if somebody else could
 *       approve it <td>{@code LinksOfPeopleTest}
 *   <tr><td>a request cannot be approved by an account that the requester has just reset <td>{@code LinksOfPeopleTest}
 *   <tr><td>a password reset by an administrator revokes the account's keys and links <td>{@code LinksOfPeopleTest}
 *   <tr><td>another brand gets codes by a supply only if two of the maker's administrators allow it, and the maker can
 *       void it <td>{@code SupplyConsentIT}, {@code PartnershipsIT}
 *   <tr><td>a brand whose offer was not accepted cannot block a partner's scans <td>{@code SharedSerialsIT},
 *       {@code PartyScopeTest}
 *   <tr><td>a dismissed supplier gets no later drawing and no list of codes <td>{@code DismissedSupplierTest}
 *   <tr><td>access ends together with the right on which it was based <td>{@code RightsEndIT}
 *   <tr><td>an operator's password link needs a second operator, and the whole team is notified
 *       <td>{@code AdministratorsIT}
 *   <tr><td>a partner can remove an administrator who has left <td>{@code AdministratorsIT}
 *   <tr><td>a slow identity provider does not delay other providers; an expired secret is reported
 *       <td>{@code VendorSignOnIT}
 *   <tr><td>the application form reveals no partner, reserves no name, and stays usable when flooded
 *       <td>{@code BrandApplicationServiceTest}
 *   <tr><td>owners' item lists have rate and storage limits <td>{@code PublicBoundsIT}, {@code OwnerBackupServiceTest}
 *   <tr><td>reports about a single code cannot fill a brand's inbox <td>{@code ReportLimitsTest}
 *   <tr><td>personal data has a retention period or can be erased <td>{@code ReportLimitsTest},
 *       {@code SecurityLogTest}, {@code FirstOwnerClaimServiceTest}, {@code SweepingTest}
 *   <tr><td>responses stored for idempotent requests contain no secrets <td>{@code IdempotencyFilterIT}
 *   <tr><td>an account with a second factor cannot be used with the password alone <td>{@code OperatorJourneyIT}
 *   <tr><td>a one-time code or passkey response is accepted only once <td>{@code FactorsIT}, {@code OperatorJourneyIT}
 *   <tr><td>a user removed at the identity provider loses access within five minutes <td>{@code SignOnServiceIT},
 *       {@code SignOnWithKeycloak}
 *   <tr><td>an API key can be replaced without downtime <td>{@code ApiKeyServiceTest}
 *   <tr><td>no mail is lost if the mail server is down for a day <td>{@code MailIT}
 *   <tr><td>no mail is lost if the mail server refuses the login, the sender or relaying <td>{@code MailIT},
 *       {@code MailFaultsIT}
 *   <tr><td>a restore invalidates links, suspends access, and notifies users <td>{@code AccessAfterRestoreIT},
 *       {@code BackupIT}
 *   <tr><td>recalls and revocations in a newer copy of the chain survive a restore <td>{@code RestoreIT},
 *       {@code BackupIT}
 *   <tr><td>a restore with the access file brings back no removed administrator or old password
 *       <td>{@code AccessAfterRestoreIT}, {@code BackupIT}
 *   <tr><td>submission numbers are not reused after a restore <td>{@code RestoreIT}, {@code BackupIT}
 *   <tr><td>a crash while the key-encryption key is replaced loses nothing <td>{@code MasterKeyRotationTest},
 *       {@code CommandLineTest}
 *   <tr><td>an organisation can leave with its data, and consumers can still check its codes <td>{@code LeavingIT},
 *       {@code OperatorJourneyIT}
 *   <tr><td>a brand is warned before its licence ends, and sold goods can be checked afterwards <td>{@code LicencesIT}
 *   <tr><td>suspending a brand does not block sales, checks, recalls or owners <td>{@code LicencesIT},
 *       {@code OwnerKeyRecoveryServiceTest}
 *   <tr><td>support access is read-only and logged; it ends on expiry or when its grantor loses the right
 *       <td>{@code SupportAccessIT}
 *   <tr><td>a brand's domain serves no other brand, no console and no owner's key <td>{@code BrandDomainsIT}
 *   <tr><td>public pages link to the operators' legal pages <td>{@code LegalPagesIT}
 *   <tr><td>a copied SSCC does not hide a unit <td>{@code BetweenOrganisationsIT}
 *   <tr><td>a changed or removed entry of the security log is found <td>{@code SecurityLogTest}
 * </table>
 *
 * <h2>Requests</h2>
 *
 * <p>{@code SecurityFilter} checks every request in this order: host, path, method, size, origin, API key, session and
 * role.
 *
 * <ul>
 *   <li><strong>Host</strong>: the server accepts its public address, and the local machine's names with the server's
 *       port. A brand's domain is accepted for that brand's item pages. Other hosts get 421.
 *   <li><strong>Origin</strong>: to prevent cross-site request forgery, a request that changes data must come from
 *       JiTrace's own pages. A program that uses a session must also send the header {@code X-JiTrace}, which an HTML
 *       form cannot do. Neither rule applies to API keys.
 *   <li><strong>Responses</strong> have a content security policy with a nonce, {@code nosniff} and, behind TLS, HSTS.
 *       They forbid framing.
 *   <li><strong>Errors</strong> are {@code application/problem+json} with a stable code, never a stack trace.
 * </ul>
 */
@NullMarked
package com.jitrace.app.web.security;

import org.jspecify.annotations.NullMarked;
