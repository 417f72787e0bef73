package com.jitrace.app.organisation.partner;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The directory in the open database of a brand. */
@Dependent
public class PartnerRepository {
    private static final int BYTES_PER_ENTRY = 1_000;
    private static final QueryCache.Query<PartnerDirectory> DIRECTORY = new QueryCache.Query<>(
            directory -> BYTES_PER_ENTRY * directory.all().size(), "partner");

    private record Stored(
            PartyId partyId,
            String name,
            PartyId parent,
            String number,
            String contact,
            String phone,
            String address,
            String salesperson) {
        PartnerDirectoryEntry entry() {
            return new PartnerDirectoryEntry(
                    partyId, name, parent, new PartnerDetails(number, contact, phone, address, salesperson));
        }
    }

    private final Session session;
    private final QueryCache cache;
    private final PartnershipRepository partnershipRepository;

    @Inject
    PartnerRepository(Session session, QueryCache cache, PartnershipRepository partnershipRepository) {
        this.session = session;
        this.cache = cache;
        this.partnershipRepository = partnershipRepository;
    }

    /** From the cache, unless a transaction is open. */
    public PartnerDirectory directory() {
        return cache.get(DIRECTORY, List.of(), () -> new PartnerDirectory(entries()));
    }

    /** Without the cache, and in no useful order. */
    List<PartnerDirectoryEntry> entries() {
        return Sql.of(
                        "SELECT party_id, name, parent, number, contact, phone, address, salesperson FROM partner ORDER BY party_id")
                .list(session, Stored.class)
                .stream()
                .map(Stored::entry)
                .toList();
    }

    /** Without the cache, so also for a partner that another web node has just added. */
    public boolean has(PartyId party) {
        return partnershipRepository.name(party).isPresent();
    }

    /** Makes other changes of the directory wait until the transaction ends. Call it before the transaction's first read. */
    public void lock() {
        Sql.of("SELECT id FROM partner_lock FOR UPDATE").texts(session);
    }

    /** A partner that is there stays as it is. */
    public void addMissing(List<PartnerDirectoryEntry> entries, long now) {
        insert(entries, now, "party_id = party_id");
    }

    /** Adds partners, or replaces their names and details. */
    public void store(List<PartnerDirectoryEntry> entries, long now) {
        insert(
                entries,
                now,
                "name = VALUES(name), number = VALUES(number), contact = VALUES(contact), phone = VALUES(phone),"
                        + " address = VALUES(address), salesperson = VALUES(salesperson)");
    }

    private void insert(List<PartnerDirectoryEntry> entries, long now, String ifThere) {
        Sql.insert(
                session,
                "INSERT INTO partner (party_id, name, parent, number, contact, phone, address, salesperson, created_at)",
                entries.stream()
                        .map(one -> List.<Object>of(
                                one.party(),
                                one.name(),
                                one.parent(),
                                one.details().number(),
                                one.details().contact(),
                                one.details().phone(),
                                one.details().address(),
                                one.details().salesperson(),
                                now))
                        .toList(),
                " ON DUPLICATE KEY UPDATE " + ifThere);
    }
}
