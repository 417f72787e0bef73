/**
 * Adapts the start of Hibernate to the database servers and to the application server.
 *
 * <p>persistence.xml → <b>orm</b> → tenancy
 */
@NullMarked
package com.jitrace.app.organisation.tenancy.orm;

import org.jspecify.annotations.NullMarked;
