package com.jitrace.launcher.database;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Product and version of a database server. */
record DatabaseServerVersion(boolean mariaDb, int major, int minor) {
    /** Connector/J supports no older MySQL. */
    static final String NEEDED = "MySQL 8.4 or newer, or MariaDB 10.6 or newer";

    /** MariaDB may write an older MySQL version in front of its own, as in {@code 5.5.5-10.11.6-MariaDB}. */
    private static final Pattern MARIADB = Pattern.compile("(\\d+)\\.(\\d+)\\.\\d+-MariaDB");

    private static final Pattern MYSQL = Pattern.compile("^(\\d+)\\.(\\d+)");

    /** @param text the server's answer to {@code SELECT VERSION()} */
    static DatabaseServerVersion of(String text) {
        Matcher maria = MARIADB.matcher(text);
        if (maria.find()) {
            return new DatabaseServerVersion(true, Integer.parseInt(maria.group(1)), Integer.parseInt(maria.group(2)));
        }
        Matcher mysql = MYSQL.matcher(text);
        return mysql.find()
                ? new DatabaseServerVersion(false, Integer.parseInt(mysql.group(1)), Integer.parseInt(mysql.group(2)))
                : new DatabaseServerVersion(false, 0, 0);
    }

    boolean isTooOld() {
        return isBefore(mariaDb ? new DatabaseServerVersion(true, 10, 6) : new DatabaseServerVersion(false, 8, 4));
    }

    boolean isBefore(DatabaseServerVersion other) {
        return major < other.major || (major == other.major && minor < other.minor);
    }

    @Override
    public String toString() {
        return (mariaDb ? "MariaDB " : "MySQL ") + major + "." + minor;
    }
}
