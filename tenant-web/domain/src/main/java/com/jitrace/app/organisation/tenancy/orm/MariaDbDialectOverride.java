package com.jitrace.app.organisation.tenancy.orm;

import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.MariaDBDialect;
import org.hibernate.dialect.MySQLDialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolver;

/** Makes Hibernate use the MariaDB dialect: the embedded MariaDB reports itself as MySQL 8, which Connector/J needs. */
public final class MariaDbDialectOverride implements DialectResolver {
    private static final long serialVersionUID = 1L;

    @Override
    public Dialect resolveDialect(DialectResolutionInfo info) {
        String version = String.valueOf(info.getDatabaseVersion());
        return version.contains("MariaDB") ? new MariaDBDialect() : new MySQLDialect(info);
    }
}
