package com.jitrace.app.sync.document;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code opening} in the open database. */
@Dependent
public class CommitmentOpeningRepository {

    private final Session session;

    @Inject
    CommitmentOpeningRepository(Session session) {
        this.session = session;
    }

    /** Salt and content of a commitment, unless they were erased. */
    public Optional<CommitmentOpening> find(String commitment) {
        return Optional.ofNullable(session.find(CommitmentOpening.class, commitment));
    }

    /** Erases salt and content, after which nobody can open the commitment. */
    public void erase(String commitment) {
        find(commitment).ifPresent(session::remove);
    }

    /** The openings of these commitments that the database has, without the cost of entities. */
    public List<CommitmentOpening> findAll(Collection<String> commitments) {
        return commitments.isEmpty()
                ? List.of()
                : Sql.of(
                                "SELECT commitment, salt, content, created_at FROM opening WHERE commitment IN (?)",
                                commitments)
                        .list(
                                session,
                                row -> new CommitmentOpening(
                                        row.getString("commitment"),
                                        row.getBytes("salt"),
                                        row.getString("content"),
                                        row.getLong("created_at")));
    }

    /** The condition that nothing opens the commitment in this column. */
    public static Sql isMissingFor(Sql column) {
        return Sql.of("NOT EXISTS (SELECT 1 FROM opening WHERE opening.commitment = ?)", column);
    }

    /** Stores openings, unless the database has them. */
    public void insertMissing(List<CommitmentOpening> openings) {
        Sql.insert(
                session,
                "INSERT INTO opening (commitment, salt, content, created_at)",
                openings.stream()
                        .map(one -> List.<Object>of(one.commitment, one.salt, one.content, one.createdAt))
                        .toList(),
                " ON DUPLICATE KEY UPDATE commitment = commitment");
    }
}
