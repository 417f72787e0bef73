package com.jitrace.app.organisation.tenancy.orm;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Lets Hibernate read product and version of a MariaDB 11 or newer. Connector/J takes it for a MySQL by its number and asks for reserved words in a
 * column that only MySQL has; Hibernate then gives up. It does not use the words, so an empty list is enough.
 */
public final class MariaDbMetadataAdapter {
    private MariaDbMetadataAdapter() {}

    public static Connection of(Connection connection) {
        return (Connection) Proxy.newProxyInstance(
                MariaDbMetadataAdapter.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                    Object result = call(connection, method, arguments);
                    return result instanceof DatabaseMetaData data ? withKeywords(data) : result;
                });
    }

    private static DatabaseMetaData withKeywords(DatabaseMetaData data) {
        return (DatabaseMetaData) Proxy.newProxyInstance(
                MariaDbMetadataAdapter.class.getClassLoader(),
                new Class<?>[] {DatabaseMetaData.class},
                (proxy, method, arguments) -> {
                    try {
                        return call(data, method, arguments);
                    } catch (SQLException e) {
                        if (method.getName().equals("getSQLKeywords")) {
                            return "";
                        }
                        throw e;
                    }
                });
    }

    private static @Nullable Object call(Object target, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }
}
