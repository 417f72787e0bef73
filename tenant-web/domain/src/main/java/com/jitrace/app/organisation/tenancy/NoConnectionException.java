package com.jitrace.app.organisation.tenancy;

import java.sql.SQLTransientConnectionException;
import org.hibernate.exception.JDBCConnectionException;

/** A database cannot be reached at present, and no statement was sent to it. Requests are answered with 503. */
final class NoConnectionException extends SQLTransientConnectionException {
    private static final long serialVersionUID = 1L;
    private static final String STATE = "08001";

    NoConnectionException(String reason) {
        super(reason, STATE);
    }

    NoConnectionException(String reason, Exception cause) {
        super(reason, STATE, cause);
    }

    JDBCConnectionException unchecked() {
        return new JDBCConnectionException("no connection to the database", this);
    }
}
