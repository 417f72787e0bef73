package com.jitrace.app.passport.author;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Which fields of its passports a brand lets each partner write. */
@Dependent
public class PassportPermitRepository implements RestoredLinkOwner {

    private final Session session;

    @Inject
    PassportPermitRepository(Session session) {
        this.session = session;
    }

    @Override
    public void endAfterRestore(long now) {
        Sql.of("DELETE FROM passport_permit").execute(session);
    }

    private List<PassportWritePermit> where(Sql condition) {
        return Sql.of("SELECT party, pack, field_ids, models_and_lots FROM passport_permit WHERE ?", condition)
                .list(
                        session,
                        row -> new PassportWritePermit(
                                new PartyId(row.getString("party")),
                                row.getString("pack"),
                                List.of(row.getString("field_ids").split(" ", -1)),
                                row.getBoolean("models_and_lots")));
    }

    public void delete(Sql condition) {
        Sql.of("DELETE FROM passport_permit WHERE ?", condition).execute(session);
    }

    void deleteOfParty(PartyId party) {
        delete(Sql.of("party = ?", party));
    }

    List<PassportWritePermit> ofParty(PartyId partyId) {
        return where(Sql.of("party = ?", partyId));
    }

    List<PassportWritePermit> all() {
        return where(Sql.of("TRUE"));
    }

    void insert(PassportWritePermit permit, List<String> fields) {
        Sql.of(
                        "INSERT INTO passport_permit (party, pack, field_ids, models_and_lots) VALUES (?)",
                        List.of(permit.party(), permit.pack(), String.join(" ", fields), permit.modelsAndLots()))
                .execute(session);
    }
}
