package com.jitrace.app.testing;

/**
 * What something cost the database. Unlike its time, this is the same on every machine.
 *
 * @param statements that read or change rows
 * @param rowsRead from tables and their indexes, whether they were returned or not
 */
public record DatabaseWork(long statements, long rowsRead, long rowsInserted) {
    DatabaseWork minus(DatabaseWork earlier) {
        return new DatabaseWork(
                statements - earlier.statements, rowsRead - earlier.rowsRead, rowsInserted - earlier.rowsInserted);
    }
}
