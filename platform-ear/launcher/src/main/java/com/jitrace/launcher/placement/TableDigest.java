package com.jitrace.launcher.placement;

import com.jitrace.launcher.database.JdbcStatements;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The content of a table in short.
 *
 * @param sum of the SHA-256 of each row, because two servers may return the rows in different orders
 */
record TableDigest(long rows, BigInteger sum) {
    /** @param table in the connection's current database */
    static TableDigest of(Connection connection, String table) throws SQLException {
        MessageDigest hash = sha256();
        long count = 0;
        BigInteger sum = BigInteger.ZERO;
        try (Statement statement = JdbcStatements.streaming(connection);
                ResultSet rows = statement.executeQuery("SELECT * FROM `" + table + "`")) {
            int columns = rows.getMetaData().getColumnCount();
            while (rows.next()) {
                for (int column = 1; column <= columns; column++) {
                    byte[] value = rows.getBytes(column);
                    hash.update(ByteBuffer.allocate(Integer.BYTES)
                            .putInt(value == null ? -1 : value.length)
                            .flip());
                    if (value != null) {
                        hash.update(value);
                    }
                }
                sum = sum.add(new BigInteger(1, hash.digest()));
                count++;
            }
        }
        return new TableDigest(count, sum);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
