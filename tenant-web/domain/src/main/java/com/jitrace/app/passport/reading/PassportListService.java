package com.jitrace.app.passport.reading;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.author.PassportAuthor;
import com.jitrace.app.passport.author.WritablePassportBrandFinder;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.PassportSubjectFinder;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.PassportDraft;
import com.jitrace.app.passport.version.PassportDraftRepository;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.app.passport.version.PassportVersionRepository;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the signed-in brand its own passports. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PassportListService {
    public static final int ROWS_MAX = 500;

    /**
     * The newest version of a model, lot or item.
     *
     * @param qualifier as in {@link PassportSubject#qualifier()}
     * @param state {@code PENDING}, {@code FINAL}, {@code REFUSED} or {@code DRAFT}
     * @param writtenBy the party of the partner that wrote it, or ""
     */
    public record PassportRow(
            String key,
            String product,
            String gtin,
            PassportGranularity granularity,
            String qualifier,
            long writtenAt,
            String state,
            boolean archived,
            String writtenBy) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PassportSubjectFinder passportSubjectFinder;
    private final PassportVersionRepository passportVersionRepository;
    private final WritablePassportBrandFinder writablePassportBrandFinder;
    private final PassportListQueries passportListQueries;
    private final PassportDraftRepository passportDraftRepository;

    @Inject
    PassportListService(
            UnitOfWork unitOfWork,
            Databases databases,
            PassportSubjectFinder passportSubjectFinder,
            PassportVersionRepository passportVersionRepository,
            WritablePassportBrandFinder writablePassportBrandFinder,
            PassportListQueries passportListQueries,
            PassportDraftRepository passportDraftRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.passportSubjectFinder = passportSubjectFinder;
        this.passportVersionRepository = passportVersionRepository;
        this.writablePassportBrandFinder = writablePassportBrandFinder;
        this.passportListQueries = passportListQueries;
        this.passportDraftRepository = passportDraftRepository;
    }

    /** Newest first; the query's text is part of a product's name or GTIN, or "". */
    public ListRows<PassportRow> page(ListQuery query) {
        return unitOfWork.inTransaction(() -> passportListQueries.page(query));
    }

    /** The code of one of the brand's items, named like 7F3KQ/12, with which to {@link #find} and write its passport. Never show it. */
    public Optional<String> codeOf(String item) {
        return ItemNumberRange.read(item)
                .filter(ItemNumberRange::isOne)
                .flatMap(one -> passportSubjectFinder.code(
                        unitOfWork.user().organisation(), PassportSubject.itemKey(one.ref(), one.first())));
    }

    private ProductIdentifier identifier(PassportRow row) {
        return row.granularity() == PassportGranularity.ITEM
                ? new ProductIdentifier(
                        row.gtin(),
                        "",
                        passportSubjectFinder
                                .code(unitOfWork.user().organisation(), row.key())
                                .orElse(""))
                : new ProductIdentifier(row.gtin(), row.qualifier(), "");
    }

    /** Newest first. */
    public List<PassportRow> drafts(int offset, int rowsMax) {
        return unitOfWork
                .inTransaction(() -> passportDraftRepository.newest(offset, Math.min(rowsMax, ROWS_MAX)))
                .stream()
                .map(one -> new PassportRow(
                        one.subject(),
                        one.product(),
                        one.gtin(),
                        one.granularity(),
                        one.qualifier(),
                        one.savedAt(),
                        "DRAFT",
                        false,
                        ""))
                .toList();
    }

    /** By the keys of these rows, how many required fields have no value; none for a passport whose pack is off. */
    public Map<String, Integer> missing(List<PassportRow> rows) {
        PassportAuthor brand = writablePassportBrandFinder.required().getFirst();
        Collection<PassportSubject> found = passportSubjectFinder
                .findAll(brand.brand(), rows.stream().map(this::identifier).toList())
                .values();
        return unitOfWork.inTransaction(() -> {
            Map<String, PassportVersion> latest = passportVersionRepository.latestByKey(
                    found.stream().flatMap(one -> one.keys().stream()).collect(Collectors.toSet()));
            return found.stream()
                    .map(subject -> {
                        List<PassportVersion> layers = subject.keys().stream()
                                .flatMap(key -> Stream.ofNullable(latest.get(key)))
                                .toList();
                        return new EditablePassport(
                                brand,
                                subject,
                                layers,
                                layers.stream()
                                        .findFirst()
                                        .flatMap(layer ->
                                                type(brand, layer.schema().pack())),
                                passportListQueries.attributes(subject),
                                Optional.empty());
                    })
                    .filter(one -> one.declared().isPresent())
                    .collect(Collectors.toMap(
                            one -> one.subject().key(), one -> one.missing().size(), Math::max));
        });
    }

    /** The brands whose passports the user writes. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public List<PassportAuthor> authors() {
        return writablePassportBrandFinder.all();
    }

    /**
     * Empty when the text names nothing whose passport the user writes.
     *
     * @param pack for a product without a passport; "" for the first that is on
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public Optional<EditablePassport> find(String text, String pack) {
        WritablePassportBrandFinder.FoundSubjects found = writablePassportBrandFinder.find(List.of(text));
        PassportAuthor author = found.author();
        return Optional.ofNullable(found.byText().get(text))
                .map(subject -> databases.inTransaction(author.brand(), () -> {
                    Optional<PassportDraft> draft =
                            passportDraftRepository.find(subject).filter(any -> author.isBrand());
                    String chosen = passportVersionRepository
                            .packOf(subject.productId())
                            .or(() -> draft.map(PassportDraft::pack))
                            .orElse(pack);
                    return new EditablePassport(
                            author,
                            subject,
                            passportVersionRepository.latest(subject.keys()),
                            type(author, chosen),
                            passportListQueries.attributes(subject),
                            draft);
                }))
                .filter(passport -> author.isBrand() || passport.declared().isPresent());
    }

    private static Optional<DeclaredPassport> type(PassportAuthor author, String pack) {
        return author.types().stream()
                .filter(type -> pack.isEmpty() || type.pack().id().equals(pack))
                .findFirst();
    }
}
