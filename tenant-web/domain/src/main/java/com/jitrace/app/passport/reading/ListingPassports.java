package com.jitrace.app.passport.reading;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.author.PassportAuthor;
import com.jitrace.app.passport.author.PassportAuthors;
import com.jitrace.app.passport.subject.Granularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.PassportSubjects;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.PassportDraft;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.app.passport.version.PassportVersionRepository;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Shows the signed-in brand its own passports. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ListingPassports {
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
            Granularity granularity,
            String qualifier,
            long writtenAt,
            String state,
            boolean archived,
            String writtenBy) {}

    private final UnitOfWork unitOfWork;
    private final PassportSubjects subjects;
    private final PassportVersionRepository passportVersionRepository;
    private final PassportAuthors authors;

    @Inject
    ListingPassports(
            UnitOfWork unitOfWork, PassportSubjects subjects, PassportVersionRepository passportVersionRepository, PassportAuthors authors) {
        this.unitOfWork = unitOfWork;
        this.subjects = subjects;
        this.passportVersionRepository = passportVersionRepository;
        this.authors = authors;
    }

    /** Newest first; the text is part of a product's name or GTIN, or "". */
    public List<PassportRow> list(String text, int offset, int rowsMax) {
        return unitOfWork.inOwnDatabase(session -> rows(
                session,
                Sql.of(
                        "? ORDER BY v.written_at DESC, v.subject DESC LIMIT ? OFFSET ?",
                        source(text),
                        Math.min(rowsMax, ROWS_MAX),
                        offset)));
    }

    private static List<PassportRow> rows(Session session, Sql source) {
        Sql query = Sql.of(
                "SELECT v.subject, p.name, p.gtin, v.granularity, v.header, (SELECT IF(o.state IN ('FINAL', 'REFUSED'), o.state, 'PENDING') FROM outbox o WHERE o.id = v.outbox_id), v.written_by FROM ?",
                source);
        return query.list(session, row -> {
            CanonicalJson header = CanonicalJson.parse(row.getString(5).getBytes(StandardCharsets.UTF_8));
            return new PassportRow(
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    Granularity.valueOf(row.getString(4)),
                    header.text("of"),
                    header.whole("at"),
                    row.getString(6),
                    header.text("status").equals("archived"),
                    row.getString(7));
        });
    }

    public ListRows<PassportRow> page(ListQuery query) {
        SqlList list = new SqlList("v.subject", source(query.text()), "v.written_at DESC, v.subject DESC")
                .sortable("product", "p.name")
                .sortable("newest", "v.written_at");
        return unitOfWork.inOwnDatabase(session -> list.read(session, query, rest -> rows(session, rest)));
    }

    private static Sql source(String text) {
        return Sql.of(
                "passport_version v JOIN product p ON p.id = v.product_id WHERE (p.name LIKE ? OR p.gtin LIKE ?) AND NOT EXISTS (SELECT 1 FROM passport_version n WHERE n.subject = v.subject AND n.written_at > v.written_at)",
                Sql.containing(text),
                Sql.containing(Sql.ascii(text)));
    }

    /** The identifier of a row that {@link #list} gave. */
    public ProductIdentifier identifier(PassportRow row) {
        return row.granularity() == Granularity.ITEM
                ? new ProductIdentifier(
                        row.gtin(),
                        "",
                        subjects.code(unitOfWork.user().organisation(), row.key())
                                .orElse(""))
                : new ProductIdentifier(row.gtin(), row.qualifier(), "");
    }

    /** Newest first. */
    public List<PassportRow> drafts(int offset, int rowsMax) {
        return unitOfWork
                .inOwnDatabase(session -> PassportDraft.newest(session, offset, Math.min(rowsMax, ROWS_MAX)))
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
        PassportAuthor brand = authors.required().getFirst();
        Collection<PassportSubject> found = subjects.findAll(
                        brand.brand(), rows.stream().map(this::identifier).toList())
                .values();
        return unitOfWork.inOwnDatabase(session -> {
            Map<String, PassportVersion> latest = passportVersionRepository.latestByKey(
                    session, found.stream().flatMap(one -> one.keys().stream()).collect(Collectors.toSet()));
            return found.stream()
                    .map(subject -> {
                        List<PassportVersion> layers = subject.keys().stream()
                                .flatMap(key -> Stream.ofNullable(latest.get(key)))
                                .toList();
                        return new OwnPassport(
                                brand,
                                subject,
                                layers,
                                layers.stream()
                                        .findFirst()
                                        .flatMap(layer ->
                                                type(brand, layer.schema().pack())),
                                attributes(session, subject),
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
        return authors.all();
    }

    /**
     * Empty when the text names nothing whose passport the user writes.
     *
     * @param pack for a product without a passport; "" for the first that is on
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public Optional<OwnPassport> find(String text, String pack) {
        PassportAuthors.FoundSubjects found = authors.find(List.of(text));
        PassportAuthor author = found.author();
        return Optional.ofNullable(found.byText().get(text))
                .map(subject -> unitOfWork.inDatabaseOf(author.brand(), session -> {
                    Optional<PassportDraft> draft =
                            PassportDraft.of(session, subject).filter(any -> author.isBrand());
                    String chosen = passportVersionRepository.packOf(session, subject.productId())
                            .or(() -> draft.map(PassportDraft::pack))
                            .orElse(pack);
                    return new OwnPassport(
                            author,
                            subject,
                            passportVersionRepository.latest(session, subject.keys()),
                            type(author, chosen),
                            attributes(session, subject),
                            draft);
                }))
                .filter(passport -> author.isBrand() || passport.declared().isPresent());
    }

    private static Optional<DeclaredPassport> type(PassportAuthor author, String pack) {
        return author.types().stream()
                .filter(type -> pack.isEmpty() || type.pack().id().equals(pack))
                .findFirst();
    }

    private static Map<String, String> attributes(Session session, PassportSubject subject) {
        return session.find(Product.class, subject.productId()).sheet().attributes();
    }
}
