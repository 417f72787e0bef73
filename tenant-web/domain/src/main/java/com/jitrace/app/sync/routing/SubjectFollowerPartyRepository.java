package com.jitrace.app.sync.routing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The parties that hear of every entry about a batch, lot, unit, licence or authorisation; in one transaction on the control database. */
final class SubjectFollowerPartyRepository {

    private final Session session;
    private final Map<String, Set<PartyId>> known = new HashMap<>();
    private final Map<PartyId, List<PartyId>> brands = new HashMap<>();
    private final List<List<String>> added = new ArrayList<>();

    SubjectFollowerPartyRepository(Session session) {
        this.session = session;
    }

    Set<PartyId> of(String subject) {
        preload(List.of(subject));
        return Objects.requireNonNull(known.get(subject));
    }

    /** Reads the parties of many subjects by one query. */
    void preload(List<String> subjects) {
        List<String> unknown = subjects.stream()
                .filter(subject -> !known.containsKey(subject))
                .distinct()
                .toList();
        if (unknown.isEmpty()) {
            return;
        }
        flush();
        Map<String, Set<PartyId>> found = Sql.of(
                        "SELECT subject, party FROM routed_subject WHERE subject IN (?)", unknown)
                .list(session, row -> Map.entry(row.getString("subject"), new PartyId(row.getString("party"))))
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toUnmodifiableSet())));
        unknown.forEach(subject -> known.put(subject, found.getOrDefault(subject, Set.of())));
    }

    void add(String subject, Set<PartyId> parties) {
        known.remove(subject);
        parties.forEach(party -> added.add(List.of(subject, party.value())));
    }

    void flush() {
        Sql.insert(
                session,
                "INSERT INTO routed_subject (subject, party)",
                added,
                " ON DUPLICATE KEY UPDATE party = party");
        added.clear();
    }

    /** The party of the brand for which a party of this platform acts; none for other parties. */
    List<PartyId> brandOf(PartyId party) {
        preloadBrands(List.of(party));
        return Objects.requireNonNull(brands.get(party));
    }

    /** Reads the brands of many parties by one query. */
    void preloadBrands(List<PartyId> parties) {
        List<PartyId> unknown =
                parties.stream().filter(party -> !brands.containsKey(party)).toList();
        if (!unknown.isEmpty()) {
            unknown.forEach(party -> brands.put(party, List.of()));
            Sql.of(
                            "SELECT p.id, b.id AS brand FROM party p JOIN party b ON b.organisation_id = p.tenant_id AND b.tenant_id = p.tenant_id WHERE p.id IN (?)",
                            unknown)
                    .list(
                            session,
                            row -> Map.entry(new PartyId(row.getString("id")), new PartyId(row.getString("brand"))))
                    .forEach(row -> brands.put(row.getKey(), List.of(row.getValue())));
        }
    }

    /** Holds what each {@link SubjectFollowerPartyRepository} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final Session session;

        @Inject
        Factory(Session session) {
            this.session = session;
        }

        SubjectFollowerPartyRepository create() {
            return new SubjectFollowerPartyRepository(session);
        }
    }
}
