package com.jitrace.app.organisation.partner;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** What a brand's directory says about its partners, in the caller's transaction on its database. */
public record PartnershipRepository(Session session) {
    /** The parties that the brand has called silent, or for which this condition on {@code p.party_id} is false. */
    public static Sql silentUnless(Sql records) {
        return Sql.of("SELECT p.party_id FROM partner p WHERE (p.silent OR NOT ?)", records);
    }

    /** Empty for the brand itself and for strangers. */
    public Optional<String> name(String party) {
        return Sql.of("SELECT name FROM partner WHERE party_id = ?", Sql.ascii(party))
                .first(session, row -> row.getString(1));
    }

    public Set<String> calledSilentAmong(Collection<String> parties) {
        return Set.copyOf(Sql.of("SELECT party_id FROM partner WHERE silent AND party_id IN (?)", parties)
                .texts(session));
    }

    public void setSilent(String party, boolean silent) {
        Sql.of("UPDATE partner SET silent = ? WHERE party_id = ?", silent, Sql.ascii(party))
                .execute(session);
    }

    /** The parties whose EPCIS events may have the codes of their goods. */
    public Set<String> codeReaders() {
        return Set.copyOf(
                Sql.of("SELECT party_id FROM partner WHERE reads_codes").texts(session));
    }

    public Set<String> codeReadersAmong(Collection<String> parties) {
        return Set.copyOf(Sql.of("SELECT party_id FROM partner WHERE reads_codes AND party_id IN (?)", parties)
                .texts(session));
    }

    public void setReadsCodes(Collection<String> parties, boolean reads) {
        Sql.of("UPDATE partner SET reads_codes = ? WHERE party_id IN (?)", reads, parties)
                .execute(session);
    }
}
