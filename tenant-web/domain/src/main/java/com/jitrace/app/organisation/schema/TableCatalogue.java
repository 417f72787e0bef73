package com.jitrace.app.organisation.schema;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;

/** The tables that all owners have declared, in the order of their names. */
@ApplicationScoped
public class TableCatalogue {
    private final List<DatabaseTable> tables;

    @Inject
    TableCatalogue(@Any Instance<TableOwner> owners) {
        this.tables = owners.stream()
                .flatMap(owner -> owner.tables().stream())
                .sorted(Comparator.comparing(DatabaseTable::name))
                .toList();
    }

    public List<DatabaseTable> ofOrganisations() {
        return tables.stream().filter(table -> !table.isInControlDatabase()).toList();
    }

    public List<DatabaseTable> ofControlDatabase() {
        return tables.stream().filter(DatabaseTable::isInControlDatabase).toList();
    }

    /** The names of those that go into an organisation's export. */
    public List<String> exported() {
        return tables.stream()
                .filter(DatabaseTable::isExported)
                .map(DatabaseTable::name)
                .toList();
    }
}
