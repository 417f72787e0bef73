package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.PersonDirectory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerRepository;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets a brand change the name and the details of a partner in its directory. Nothing reaches the chain. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class PartnerDetailsService {
    private final UnitOfWork unitOfWork;
    private final PartnerRepository partners;
    private final AccountService accountService;

    @Inject
    PartnerDetailsService(UnitOfWork unitOfWork, PartnerRepository partners, AccountService accountService) {
        this.accountService = accountService;
        this.unitOfWork = unitOfWork;
        this.partners = partners;
    }

    public Optional<PartnerDirectoryEntry> find(PartyId party) {
        return unitOfWork.readOnly(partners::directory).find(party);
    }

    /** Replaces them all, so an empty detail is erased. Returns the faults; empty if it is no partner of the brand. */
    public Optional<List<FieldFault>> change(PartyId party, String name, PartnerDetails details) {
        return unitOfWork.inTransaction(() -> {
            partners.lock();
            PartnerDirectory directory = partners.directory();
            return directory.find(party).map(stored -> {
                PartnerDirectoryEntry changed =
                        new PartnerDirectoryEntry(party, PartnerForm.tidyName(name), stored.parent(), details);
                List<FieldFault> faults = PartnerDetailsValidator.of(changed, directory);
                if (faults.isEmpty()) {
                    partners.store(List.of(changed), unitOfWork.now());
                }
                return faults;
            });
        });
    }

    /** Those whom a partner's details can name as its salesperson. */
    public PersonDirectory people() {
        return accountService.people(unitOfWork.user().organisation());
    }
}
