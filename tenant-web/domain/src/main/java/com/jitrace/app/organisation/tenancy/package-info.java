/** Runs each transaction in the database of one organisation, with a role that can read no other; knows no page and no chain.
 *
 * <p>page or API → use case → <b>tenancy</b> (database and role of one organisation) → database
 *
 * <h2>Databases</h2>
 *
 * <ul>
 *   <li>The connection pool's login can read nothing by itself. {@code TenantConnectionProvider}, the pool's only
 *       user, switches role and catalogue when a connection was last used for another database.
 *   <li>All database access goes through {@code Databases}. Each call names one database and runs one transaction of
 *       at most two minutes. Using a second database in it is refused, so read other databases first.
 *       {@code Databases.readOnly} runs queries without a transaction.
 *   <li>The shared <strong>control database</strong> holds accounts, organisations, party ids, the brand of each batch
 *       of codes, the organisations that each block concerns, and each organisation's database server. Each server has
 *       its own pool. A web node caches a database's location, and looks it up again if the tables are not there.
 *   <li>Only {@code DatabaseProvisioner} has the database administrator's connection, with which it creates databases, roles
 *       and tables. A new database is copied from the first one that this version migrated from scratch. Older
 *       databases are migrated on first use or in the background.
 *   <li>Database names have 26 characters, because MySQL limits role names to 32.
 *   <li>During deployment Hibernate opens a session for each persistence unit before any tenant is known.
 *       {@code MissingTenantResolver} serves these sessions.
 *   <li>On the chain, an organisation has a separate random party id for each brand that it works for, so its id does
 *       not link its work for different brands.
 *   <li>Some data stays off the chain but must reach another organisation. Before submitting a statement, the sender
 *       copies that data to the other database ({@code PreSubmitDataTransfer}). The brand gets the city and day of a
 *       partner's sale, which open its commitment. The recipient of a shipment gets the labels of its units and the
 *       records of its parts. If that database fails, the batch is parked.
 * </ul>
 */
@NullMarked
package com.jitrace.app.organisation.tenancy;

import org.jspecify.annotations.NullMarked;
