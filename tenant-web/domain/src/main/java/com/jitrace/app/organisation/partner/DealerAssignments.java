package com.jitrace.app.organisation.partner;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.PersonDirectory;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Says which dealers are a salesperson's: those whose details name that person and nobody else of the same name, and the partners below them that
 * name no salesperson. It compares the names at each call and keeps nothing. So a person who is invited after the import has their dealers at
 * once, and one whose dealer was reassigned loses it at once.
 */
@ApplicationScoped
public class DealerAssignments {
    /** Why a name gives nobody the dealer. The key of the text is {@code partners.salesperson.<name>}. */
    public enum Fault {
        NOT_INVITED,
        DISABLED,
        AMBIGUOUS
    }

    private final Databases databases;
    private final AccountService accountService;
    private final PartnerRepository partnerRepository;

    @Inject
    DealerAssignments(Databases databases, AccountService accountService, PartnerRepository partnerRepository) {
        this.databases = databases;
        this.accountService = accountService;
        this.partnerRepository = partnerRepository;
    }

    /** Call it outside transactions. */
    public List<PartnerDirectoryEntry> dealersOf(SignedInUser salesperson) {
        PersonDirectory people = accountService.people(salesperson.organisation());
        Map<PartyId, PartnerDirectoryEntry> byParty =
                databases.inTransaction(salesperson.organisation(), partnerRepository::entries).stream()
                        .collect(Collectors.toMap(PartnerDirectoryEntry::party, entry -> entry));
        Map<String, Boolean> meansThem = new HashMap<>();
        return byParty.values().stream()
                .filter(entry -> salespeople(entry, byParty).stream()
                        .anyMatch(name -> meansThem.computeIfAbsent(name, first -> means(people, name, salesperson))))
                .toList();
    }

    private static List<String> salespeople(PartnerDirectoryEntry entry, Map<PartyId, PartnerDirectoryEntry> byParty) {
        List<String> named = entry.details().salespeople();
        PartnerDirectoryEntry above = byParty.get(entry.parent());
        return named.isEmpty() && above != null ? salespeople(above, byParty) : named;
    }

    private static boolean means(PersonDirectory people, String name, SignedInUser who) {
        return fault(people, name).isEmpty()
                && people.called(name).getFirst().accountId().equals(who.accountId());
    }

    public static Optional<Fault> fault(PersonDirectory people, String name) {
        List<PersonDirectory.Person> called = people.called(name);
        if (called.size() != 1) {
            return Optional.of(called.isEmpty() ? Fault.NOT_INVITED : Fault.AMBIGUOUS);
        }
        return Optional.of(Fault.DISABLED).filter(any -> called.getFirst().disabled());
    }
}
