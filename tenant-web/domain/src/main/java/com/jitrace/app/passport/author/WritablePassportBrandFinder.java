package com.jitrace.app.passport.author;

import com.jitrace.app.extension.PackPassportDefinitionCache;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.version.PassportVersionCommitter;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the brands whose passports the signed-in user writes. Call it outside transactions. */
@ApplicationScoped
public class WritablePassportBrandFinder {
    /** The subjects that some texts name, all of one brand. */
    public record FoundSubjects(PassportAuthor author, Map<String, PassportSubject> byText) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnershipService partnershipService;
    private final PackPassportDefinitionCache packPassportDefinitionCache;
    private final ReadModelQueries readModelQueries;
    private final PassportSubjectResolver passportSubjectResolver;
    private final PassportPermitRepository passportPermitRepository;

    @Inject
    WritablePassportBrandFinder(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnershipService partnershipService,
            PackPassportDefinitionCache packPassportDefinitionCache,
            ReadModelQueries readModelQueries,
            PassportSubjectResolver passportSubjectResolver,
            PassportPermitRepository passportPermitRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnershipService = partnershipService;
        this.packPassportDefinitionCache = packPassportDefinitionCache;
        this.readModelQueries = readModelQueries;
        this.passportSubjectResolver = passportSubjectResolver;
        this.passportPermitRepository = passportPermitRepository;
    }

    /** Its own brand first. */
    public List<PassportAuthor> all() {
        return partnershipService.lasting(unitOfWork.user().organisation()).stream()
                .flatMap(party -> of(party).stream())
                .sorted(Comparator.comparing(one -> !one.isBrand()))
                .toList();
    }

    /** The same; throws {@link AccessDeniedException} if there is none. */
    public List<PassportAuthor> required() {
        return Optional.of(all())
                .filter(all -> !all.isEmpty())
                .orElseThrow(() -> new AccessDeniedException("no brand lets you write its passports"));
    }

    /** Among the goods of the first brand of which any is named. */
    public FoundSubjects find(List<String> texts) {
        List<PassportAuthor> all = required();
        return all.stream()
                .map(author -> new FoundSubjects(author, passportSubjectResolver.find(author, texts)))
                .filter(found -> !found.byText().isEmpty())
                .findFirst()
                .orElseGet(() -> new FoundSubjects(all.getFirst(), Map.of()));
    }

    private Optional<PassportAuthor> of(Party party) {
        OrganisationId brand = party.tenant();
        SignedInUser who = unitOfWork.user();
        if (brand.equals(who.organisation())) {
            return who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER)
                    ? Optional.of(new PassportAuthor(
                            new PassportVersionCommitter.Publisher(
                                    brand, party.id(), who.organisationName(), PartyId.NONE),
                            packPassportDefinitionCache.ofBrand(brand),
                            Optional.empty(),
                            List.of()))
                    : Optional.empty();
        }
        long now = unitOfWork.now();
        return databases.readOnly(brand, () -> passportPermitRepository.ofParty(party.id())).stream()
                .findFirst()
                .filter(permit -> !organisationDirectory.hasEnded(brand))
                .map(permit -> new PassportAuthor(
                        new PassportVersionCommitter.Publisher(
                                brand,
                                organisationDirectory.brandParty(brand),
                                organisationDirectory.find(brand).orElseThrow().name(),
                                party.id()),
                        packPassportDefinitionCache.ofBrand(brand).stream()
                                .filter(type -> type.pack().id().equals(permit.pack()))
                                .toList(),
                        Optional.of(permit),
                        databases.inTransaction(brand, () -> readModelQueries.authorisationsOf(party.id())).stream()
                                .filter(one -> one.from() <= now && one.lasts(now))
                                .toList()));
    }
}
