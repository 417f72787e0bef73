package com.jitrace.app.restore;

import com.jitrace.app.goods.transport.TransportRepository;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.passport.author.PassportPermitRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Ends sessions and all links that open something, because they may have been used or withdrawn after the backup. */
@Dependent
class EndedLinkRepository {

    private final Session session;
    private final TransportRepository transportRepository;
    private final PartnershipRepository partnershipRepository;
    private final PassportPermitRepository passportPermitRepository;

    @Inject
    EndedLinkRepository(
            Session session,
            TransportRepository transportRepository,
            PartnershipRepository partnershipRepository,
            PassportPermitRepository passportPermitRepository) {
        this.session = session;
        this.transportRepository = transportRepository;
        this.partnershipRepository = partnershipRepository;
        this.passportPermitRepository = passportPermitRepository;
    }

    void inControlDatabase(OrganisationId organisation, long now) {
        String id = organisation.value();
        Sql ofPeople = Sql.of("account_id IN (SELECT id FROM account WHERE organisation_id = ?)", id);
        List.of(
                        Sql.of("UPDATE invitation SET used_at = ? WHERE used_at = 0 AND organisation_id = ?", now, id),
                        Sql.of("UPDATE password_link SET used_at = ? WHERE used_at = 0 AND ?", now, ofPeople),
                        Sql.of("UPDATE mailbox SET wanted = '', token_hash = '' WHERE ?", ofPeople),
                        Sql.of("DELETE FROM support_grant WHERE organisation_id = ?", id),
                        // an application's link opens the first account again if the restore has left none enabled
                        Sql.of(
                                "UPDATE application SET key_hash = NULL WHERE EXISTS (SELECT 1 FROM account WHERE organisation_id = ?) AND proposal_id IN (SELECT id FROM proposal WHERE kind = 'BRAND' AND content LIKE ?)",
                                id,
                                Sql.containing("\"organisation\":\"" + id)),
                        Sql.of("DELETE FROM kept_session WHERE ?", ofPeople),
                        Sql.of("DELETE FROM provider_grant WHERE ?", ofPeople))
                .forEach(change -> change.execute(session));
    }

    void inOwnDatabase(long now) {
        transportRepository.endAllLinks();
        passportPermitRepository.delete(Sql.of("TRUE"));

        partnershipRepository.setReadsCodes(partnershipRepository.codeReaders(), false);
        List.of(
                        Sql.of("UPDATE code_link SET used_at = ? WHERE used_at = 0", now),
                        Sql.of("DELETE FROM workshop"),
                        Sql.of("UPDATE owner_claim_right SET receipt_until = 0"),
                        Sql.of("DELETE FROM owner_contact WHERE confirmed = FALSE"),
                        // warnings go on, because a missed recall does more harm than an unwanted message
                        Sql.of("UPDATE owner_contact SET news = FALSE"),
                        Sql.of("UPDATE print_order SET download_open = 0"),
                        Sql.of("DELETE FROM owner_offer"),
                        Sql.of("DELETE FROM owner_link"))
                .forEach(change -> change.execute(session));
    }
}
