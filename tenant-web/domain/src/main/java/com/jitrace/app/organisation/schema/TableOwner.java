package com.jitrace.app.organisation.schema;

import java.util.List;

/** Each package with tables has one such bean, named {@code …Tables}. */
public interface TableOwner {
    List<DatabaseTable> tables();
}
