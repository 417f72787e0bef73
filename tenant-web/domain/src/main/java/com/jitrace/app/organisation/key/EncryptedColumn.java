package com.jitrace.app.organisation.key;

import java.util.List;

/**
 * A column of the control database with values of {@link SecretSealer}.
 *
 * @param key the column of the primary key
 * @param name the column with the name under which a value is sealed
 * @param condition SQL for the rows that have a sealed value
 */
record EncryptedColumn(String table, String key, String column, String kind, String name, String condition) {
    /** A value in any other place would be lost with the key; {@code MasterKeyRotationTest} looks for them. */
    static final List<EncryptedColumn> ALL = List.of(
            new EncryptedColumn("queued_mail", "id", "content", "letter", "address", "content <> ''"),
            new EncryptedColumn("factor", "id", "material", "app secret", "account_id", "kind = 'APP'"),
            inEachRow("applicant_mailbox", "application_id", "sealed_key", "application key"),
            inEachRow("push_identity", "id", "sealed_key", "push key"),
            inEachRow("identity_provider", "organisation_id", "sealed_secret", "client secret"),
            inEachRow("provider_grant", "account_id", "sealed_token", "refresh token"));

    private static EncryptedColumn inEachRow(String table, String key, String column, String kind) {
        return new EncryptedColumn(table, key, column, kind, key, column + " <> ''");
    }

    String resealed(MasterKeyUsageRepository.Row row, SecretSealer secretSealer, KeyEncryptionKey previous) {
        try {
            return secretSealer.reseal(previous, kind, row.name(), row.sealed());
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw new IllegalStateException("neither key opens row " + row.key() + " of the table " + table, e);
        }
    }
}
