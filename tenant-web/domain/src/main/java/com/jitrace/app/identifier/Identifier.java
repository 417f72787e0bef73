package com.jitrace.app.identifier;

import java.io.Serializable;
import java.util.Collection;
import java.util.List;

/**
 * The id of a party, a product or a batch. Any text makes an id, because people and programs send them; a malformed one finds nothing.
 *
 * <p>{@code Sql} binds and reads ids. The chain, packs, entities' fields, events and REST's records have the {@link #value()}.
 */
public sealed interface Identifier extends Serializable permits BatchRef, PartyId, ProductId {
    String value();

    /** Whether this is the type's {@code NONE}, which the tables store as an empty text. */
    default boolean isEmpty() {
        return value().isEmpty();
    }

    static List<String> values(Collection<? extends Identifier> ids) {
        return ids.stream().map(Identifier::value).toList();
    }
}
