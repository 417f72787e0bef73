package com.jitrace.app.passport.writing;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.extension.DeclaredPassports;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.format.PassportChange;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.PassportSubjects;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.app.passport.version.PassportVersions;
import com.jitrace.app.passport.version.VersionCommitter;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Writes new versions of the signed-in brand's passports, all of a request or none. The pack may be "" while only one with a passport is on. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class WritingPassports {
    record Located(PassportSubject subject, PassportChange change) {}

    private final UnitOfWork unitOfWork;
    private final DeclaredPassports declaredPassports;
    private final PassportSubjects subjects;
    private final PassportVersions versions;
    private final VersionCommitter committer;

    @Inject
    WritingPassports(
            UnitOfWork unitOfWork,
            DeclaredPassports declaredPassports,
            PassportSubjects subjects,
            PassportVersions versions,
            VersionCommitter committer) {
        this.unitOfWork = unitOfWork;
        this.declaredPassports = declaredPassports;
        this.subjects = subjects;
        this.versions = versions;
        this.committer = committer;
    }

    /** The passports that the brand can write. */
    public List<DeclaredPassport> types() {
        return declaredPassports.ofBrand(unitOfWork.user().organisation());
    }

    /** @param language of the labels in faults */
    public PassportOutcome write(String pack, PassportChange change, Language language) {
        return withType(
                pack,
                declared -> subjects.find(unitOfWork.user().organisation(), change.subject())
                        .map(subject -> outcome(
                                store(declared, List.of(new Located(subject, change)), language, ImportRun.DIRECT)))
                        .orElseGet(() -> new PassportOutcome.NotWritten(List.of(unknown(change.subject())))));
    }

    /** Gives a product the pack's invented values. */
    public PassportOutcome writeExample(String pack, String gtin) {
        return withType(
                pack,
                declared -> write(
                        pack, PassportChange.of(gtin, declared.type().example().byId()), Language.ENGLISH));
    }

    static FieldFault unknown(String subject) {
        return FieldFault.of("subject", "passports.subject-unknown", subject);
    }

    private static PassportOutcome outcome(ListOutcome outcome) {
        return switch (outcome) {
            case ListOutcome.Stored stored ->
                new PassportOutcome.Written(
                        stored.added(), stored.submissions().stream().findFirst());
            case ListOutcome.NotStored not -> new PassportOutcome.NotWritten(not.faults());
        };
    }

    private PassportOutcome withType(String pack, Function<DeclaredPassport, PassportOutcome> work) {
        return type(pack).map(work).orElseGet(() -> new PassportOutcome.NotWritten(List.of(whyNoType(pack))));
    }

    Optional<DeclaredPassport> type(String pack) {
        return Optional.of(types().stream()
                        .filter(one -> pack.isEmpty() || one.pack().id().equals(pack))
                        .toList())
                .filter(named -> named.size() == 1)
                .map(List::getFirst);
    }

    FieldFault whyNoType(String pack) {
        return FieldFault.of(
                "pack", pack.isEmpty() && types().size() > 1 ? "passports.which-pack" : "passports.no-pack");
    }

    /** @param located models before lots, and lots before items */
    ListOutcome store(DeclaredPassport declared, List<Located> located, Language language, ImportRun run) {
        subjects.announce(located.stream().map(Located::subject).toList());
        String party = committer.party();
        return unitOfWork.inOwnDatabase(session -> run.portion(session, () -> {
            List<FieldFault> faults = new ArrayList<>(otherPacks(session, declared, lockProducts(session, located)));
            Map<String, PassportVersion> stored = stored(session, located);
            VersionPlan plan = new VersionPlan(declared, language, key -> Optional.ofNullable(stored.get(key)));
            located.forEach(one -> plan.add(one.subject(), one.change()));
            faults.addAll(plan.faults());
            if (!faults.isEmpty()) {
                return new ListOutcome.NotStored(faults);
            }
            return plan.versions().isEmpty()
                    ? ListOutcome.Stored.NOTHING
                    : new ListOutcome.Stored(
                            List.of(),
                            plan.versions().size(),
                            0,
                            List.of(committer.commit(session, party, plan.versions())));
        }));
    }

    List<FieldFault> otherPacks(Session session, DeclaredPassport declared, List<String> products) {
        return products.stream()
                .flatMap(product -> versions.packOf(session, product).stream())
                .filter(pack -> !pack.equals(declared.pack().id()))
                .map(pack -> FieldFault.of("pack", "passports.other-pack", pack))
                .toList();
    }

    /** The newest versions of these subjects, their lots and their models. */
    Map<String, PassportVersion> stored(Session session, List<Located> located) {
        return versions.latestByKey(
                session,
                located.stream().flatMap(one -> one.subject().keys().stream()).collect(Collectors.toSet()));
    }

    /** Before anything is read, so that each version builds on the one before. */
    private static List<String> lockProducts(Session session, List<Located> located) {
        return Sql.of(
                        "SELECT id FROM product WHERE id IN (?) ORDER BY id FOR UPDATE",
                        located.stream()
                                .map(one -> one.subject().productId())
                                .distinct()
                                .toList())
                .texts(session);
    }
}
