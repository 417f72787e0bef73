package com.jitrace.app.passport.author;

import com.jitrace.app.extension.DeclaredPassports;
import com.jitrace.app.organisation.account.NotAllowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.version.VersionCommitter;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the brands whose passports the signed-in user writes. Call it outside transactions. */
@ApplicationScoped
public class PassportAuthors {
    /** The subjects that some texts name, all of one brand. */
    public record FoundSubjects(PassportAuthor author, Map<String, PassportSubject> byText) {}

    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final Partnerships partnerships;
    private final DeclaredPassports declared;
    private final ReadModelQueries readModelQueries;
    private final SubjectNames names;
    private final PassportPermitRepository passportPermitRepository;

    @Inject
    PassportAuthors(
            UnitOfWork unitOfWork,
            Organisations organisations,
            Partnerships partnerships,
            DeclaredPassports declared,
            ReadModelQueries readModelQueries,
            SubjectNames names,
            PassportPermitRepository passportPermitRepository) {
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.partnerships = partnerships;
        this.declared = declared;
        this.readModelQueries = readModelQueries;
        this.names = names;
        this.passportPermitRepository = passportPermitRepository;
    }

    /** Its own brand first. */
    public List<PassportAuthor> all() {
        return partnerships.lasting(unitOfWork.user().organisation()).stream()
                .flatMap(party -> of(party).stream())
                .sorted(Comparator.comparing(one -> !one.isBrand()))
                .toList();
    }

    /** The same; throws {@link NotAllowed} if there is none. */
    public List<PassportAuthor> required() {
        return Optional.of(all())
                .filter(all -> !all.isEmpty())
                .orElseThrow(() -> new NotAllowed("no brand lets you write its passports"));
    }

    /** Among the goods of the first brand of which any is named. */
    public FoundSubjects find(List<String> texts) {
        List<PassportAuthor> all = required();
        return all.stream()
                .map(author -> new FoundSubjects(author, names.find(author, texts)))
                .filter(found -> !found.byText().isEmpty())
                .findFirst()
                .orElseGet(() -> new FoundSubjects(all.getFirst(), Map.of()));
    }

    private Optional<PassportAuthor> of(Party party) {
        OrganisationId brand = party.tenant();
        SignedIn who = unitOfWork.user();
        if (brand.equals(who.organisation())) {
            return who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER)
                    ? Optional.of(new PassportAuthor(
                            new VersionCommitter.Publisher(brand, party.id(), who.organisationName(), ""),
                            declared.ofBrand(brand),
                            Optional.empty(),
                            List.of()))
                    : Optional.empty();
        }
        long now = unitOfWork.now();
        return unitOfWork.readDatabaseOf(brand, () -> passportPermitRepository.ofParty(party.id())).stream()
                .findFirst()
                .filter(permit -> !organisations.hasEnded(brand))
                .map(permit -> new PassportAuthor(
                        new VersionCommitter.Publisher(
                                brand,
                                organisations.brandParty(brand),
                                organisations.find(brand).orElseThrow().name(),
                                party.id()),
                        declared.ofBrand(brand).stream()
                                .filter(type -> type.pack().id().equals(permit.pack()))
                                .toList(),
                        Optional.of(permit),
                        unitOfWork.inDatabaseOf(brand, () -> readModelQueries.authorisationsOf(party.id())).stream()
                                .filter(one -> one.from() <= now && one.lasts(now))
                                .toList()));
    }
}
