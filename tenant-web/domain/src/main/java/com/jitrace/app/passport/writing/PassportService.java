package com.jitrace.app.passport.writing;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.author.PassportAuthor;
import com.jitrace.app.passport.author.WritablePassportBrandFinder;
import com.jitrace.app.passport.format.PassportChange;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.PassportSubjectFinder;
import com.jitrace.app.passport.version.PassportDraftRepository;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.app.passport.version.PassportVersionCommitter;
import com.jitrace.app.passport.version.PassportVersionRepository;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.Language;
import com.jitrace.spi.ValueType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes new versions of a brand's passports for the brand or a permitted partner, all of a request or none. The pack may be "" while only one with a passport is on. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PassportService {
    record Located(PassportSubject subject, PassportChange change) {}

    record WriteTarget(PassportAuthor author, DeclaredPassport declared) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final WritablePassportBrandFinder writablePassportBrandFinder;
    private final PassportSubjectFinder passportSubjectFinder;
    private final PassportVersionRepository passportVersionRepository;
    private final PassportVersionCommitter passportVersionCommitter;
    private final PassportDraftRepository passportDraftRepository;
    private final PassportLockQueries passportLockQueries;

    @Inject
    PassportService(
            UnitOfWork unitOfWork,
            Databases databases,
            WritablePassportBrandFinder writablePassportBrandFinder,
            PassportSubjectFinder passportSubjectFinder,
            PassportVersionRepository passportVersionRepository,
            PassportVersionCommitter passportVersionCommitter,
            PassportDraftRepository passportDraftRepository,
            PassportLockQueries passportLockQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.writablePassportBrandFinder = writablePassportBrandFinder;
        this.passportSubjectFinder = passportSubjectFinder;
        this.passportVersionRepository = passportVersionRepository;
        this.passportVersionCommitter = passportVersionCommitter;
        this.passportDraftRepository = passportDraftRepository;
        this.passportLockQueries = passportLockQueries;
    }

    /** The passports that the user can write. */
    public List<DeclaredPassport> types() {
        return writablePassportBrandFinder.required().stream()
                .flatMap(author -> author.types().stream())
                .collect(Collectors.toMap(
                        type -> type.pack().id(), type -> type, (first, same) -> first, LinkedHashMap::new))
                .values()
                .stream()
                .toList();
    }

    /** @param language of the labels in faults */
    public PassportResult write(String pack, PassportChange change, Language language) {
        return withTarget(pack, change, (target, located) -> {
            List<FieldFault> warnings = warnings(target, located, language);
            return outcome(store(target, List.of(located), language, ImportRun.DIRECT), warnings);
        });
    }

    /** The same for a form or a draft. These have all values at once, so a warning stops them too. The subject then has no draft. */
    public PassportResult publish(String pack, PassportChange change, Language language) {
        return withTarget(pack, change, (target, located) -> {
            List<FieldFault> warnings = warnings(target, located, language);
            return !warnings.isEmpty()
                    ? new PassportResult.NotWritten(warnings)
                    : outcome(
                            store(
                                    target,
                                    List.of(located),
                                    language,
                                    target.author().isBrand() ? discardingDraft(located.subject()) : ImportRun.DIRECT),
                            warnings);
        });
    }

    private ImportRun discardingDraft(PassportSubject subject) {
        return new ImportRun() {
            @Override
            public SaveResult portion(Supplier<SaveResult> write) {
                SaveResult outcome = write.get();
                if (outcome instanceof SaveResult.Stored) {
                    passportDraftRepository.store(subject, "", Map.of(), unitOfWork.now());
                }
                return outcome;
            }
        };
    }

    private List<FieldFault> warnings(WriteTarget target, Located located, Language language) {
        return databases.readOnly(
                target.author().brand(),
                () -> plan(target, List.of(located), language).warnings());
    }

    /** Replaces the subject's draft, even by values that could not be published yet. Without values it discards the draft. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public PassportResult draft(String pack, PassportChange change, Language language) {
        return withTarget(pack, change, (target, located) -> {
            List<FieldFault> faults = change.values().entrySet().stream()
                    .filter(one -> target.declared().field(one.getKey()).isEmpty()
                            || one.getValue().length() > ValueType.CHARS_MAX)
                    .map(one -> FieldFault.of(one.getKey(), "passports.draft-field", one.getKey(), ValueType.CHARS_MAX))
                    .toList();
            if (!target.author().isBrand()) {
                return new PassportResult.NotWritten(List.of(FieldFault.of("subject", "passports.only-brand")));
            }
            return !faults.isEmpty()
                    ? new PassportResult.NotWritten(faults)
                    : unitOfWork.inTransaction(() -> {
                        passportDraftRepository.store(
                                located.subject(), target.declared().pack().id(), change.values(), unitOfWork.now());
                        PassportVersionPlan plan = plan(target, List.of(located), language);
                        return new PassportResult.Drafted(
                                Stream.concat(plan.faults().stream(), plan.warnings().stream())
                                        .toList());
                    });
        });
    }

    private PassportResult withTarget(
            String pack, PassportChange change, BiFunction<WriteTarget, Located, PassportResult> work) {
        return withType(pack, declared -> {
            WritablePassportBrandFinder.FoundSubjects found =
                    writablePassportBrandFinder.find(List.of(change.subject()));
            return Optional.ofNullable(found.byText().get(change.subject()))
                    .map(subject -> work.apply(new WriteTarget(found.author(), declared), new Located(subject, change)))
                    .orElseGet(() -> new PassportResult.NotWritten(List.of(unknown(change.subject()))));
        });
    }

    /** Gives a product the pack's invented values. */
    public PassportResult writeExample(String pack, String gtin) {
        return withType(
                pack,
                declared -> write(
                        pack, PassportChange.of(gtin, declared.type().example().byId()), Language.ENGLISH));
    }

    static FieldFault unknown(String subject) {
        return FieldFault.of("subject", "passports.subject-unknown", subject);
    }

    private static PassportResult outcome(SaveResult outcome, List<FieldFault> warnings) {
        return switch (outcome) {
            case SaveResult.Stored stored ->
                new PassportResult.Written(
                        stored.added(),
                        stored.submissions().stream().findFirst(),
                        warnings.stream().map(FieldFault::why).toList());
            case SaveResult.NotStored not -> new PassportResult.NotWritten(not.faults());
        };
    }

    private PassportResult withType(String pack, Function<DeclaredPassport, PassportResult> work) {
        return type(pack).map(work).orElseGet(() -> new PassportResult.NotWritten(List.of(whyNoType(pack))));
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
    SaveResult store(WriteTarget target, List<Located> located, Language language, ImportRun run) {
        PassportAuthor author = target.author();
        List<FieldFault> forbidden = located.stream()
                .flatMap(one -> author.faults(target.declared(), one.change()).stream())
                .toList();
        if (!forbidden.isEmpty()) {
            return new SaveResult.NotStored(forbidden);
        }
        passportSubjectFinder.announce(located.stream().map(Located::subject).toList());
        if (author.isBrand()) {
            return unitOfWork.inTransaction(() -> run.portion(() -> commit(target, located, language)));
        }
        // a partner's job is in its own database
        SaveResult ofJob = unitOfWork.inTransaction(() -> run.portion(() -> SaveResult.Stored.NOTHING));
        return ofJob instanceof SaveResult.Stored
                ? databases.inTransaction(author.brand(), () -> commit(target, located, language))
                : ofJob;
    }

    /** A partner cannot read the brand's submissions, so it is told none. */
    private SaveResult commit(WriteTarget target, List<Located> located, Language language) {
        List<FieldFault> faults =
                new ArrayList<>(otherPacks(target.declared(), passportLockQueries.lockProducts(located)));
        PassportVersionPlan plan = plan(target, located, language);
        faults.addAll(plan.faults());
        if (!faults.isEmpty()) {
            return new SaveResult.NotStored(faults);
        } else if (plan.versions().isEmpty()) {
            return SaveResult.Stored.NOTHING;
        }
        long submission = passportVersionCommitter.commit(target.author().publisher(), plan.versions());
        return new SaveResult.Stored(
                List.of(), plan.versions().size(), 0, target.author().isBrand() ? List.of(submission) : List.of());
    }

    private PassportVersionPlan plan(WriteTarget target, List<Located> located, Language language) {
        Map<String, PassportVersion> stored = stored(located);
        PassportVersionPlan plan =
                new PassportVersionPlan(target.declared(), language, key -> Optional.ofNullable(stored.get(key)));
        located.forEach(one -> plan.add(one.subject(), one.change()));
        return plan;
    }

    List<FieldFault> otherPacks(DeclaredPassport declared, List<ProductId> products) {
        return products.stream()
                .flatMap(product -> passportVersionRepository.packOf(product).stream())
                .filter(pack -> !pack.equals(declared.pack().id()))
                .map(pack -> FieldFault.of("pack", "passports.other-pack", pack))
                .toList();
    }

    /** The newest versions of these subjects, their lots and their models. */
    Map<String, PassportVersion> stored(List<Located> located) {
        return passportVersionRepository.latestByKey(
                located.stream().flatMap(one -> one.subject().keys().stream()).collect(Collectors.toSet()));
    }
}
