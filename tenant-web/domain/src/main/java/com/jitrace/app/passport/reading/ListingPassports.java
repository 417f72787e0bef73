package com.jitrace.app.passport.reading;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.extension.DeclaredPassports;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.subject.Granularity;
import com.jitrace.app.passport.subject.PassportSubjects;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.PassportVersions;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Shows the signed-in brand its own passports. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ListingPassports {
    public static final int ROWS_MAX = 500;

    private static final int COUNTED_ROWS_MAX = 10_001;

    /**
     * The newest version of a model, lot or item.
     *
     * @param qualifier as in {@link PassportSubject#qualifier()}
     * @param state {@code PENDING}, {@code FINAL} or {@code REFUSED}
     */
    public record PassportRow(
            String key,
            String product,
            String gtin,
            Granularity granularity,
            String qualifier,
            long writtenAt,
            String state,
            boolean archived) {}

    private final UnitOfWork unitOfWork;
    private final PassportSubjects subjects;
    private final PassportVersions versions;
    private final DeclaredPassports declared;

    @Inject
    ListingPassports(
            UnitOfWork unitOfWork, PassportSubjects subjects, PassportVersions versions, DeclaredPassports declared) {
        this.unitOfWork = unitOfWork;
        this.subjects = subjects;
        this.versions = versions;
        this.declared = declared;
    }

    /** Newest first; the text is part of a product's name or GTIN, or "". */
    public List<PassportRow> list(String text, int offset, int rowsMax) {
        Sql query = Sql.of(
                "SELECT v.subject, p.name, p.gtin, v.granularity, v.header, (SELECT IF(o.state IN ('FINAL', 'REFUSED'), o.state, 'PENDING') FROM outbox o WHERE o.id = v.outbox_id) FROM ? ORDER BY v.written_at DESC, v.subject DESC LIMIT ? OFFSET ?",
                source(text),
                Math.min(rowsMax, ROWS_MAX),
                offset);
        return unitOfWork.inOwnDatabase(session -> query.list(session, row -> {
            CanonicalJson header = CanonicalJson.parse(row.getString(5).getBytes(StandardCharsets.UTF_8));
            return new PassportRow(
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    Granularity.valueOf(row.getString(4)),
                    header.text("of"),
                    header.whole("at"),
                    row.getString(6),
                    header.text("status").equals("archived"));
        }));
    }

    public long count(String text) {
        return unitOfWork.inOwnDatabase(Sql.of(
                "SELECT COUNT(*) FROM (SELECT 1 FROM ? LIMIT ?) counted", source(text), COUNTED_ROWS_MAX)::number);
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

    /**
     * Empty when the identifier names nothing of this brand.
     *
     * @param pack for a product without a passport; "" for the first that is on
     */
    public Optional<OwnPassport> find(String identifier, String pack) {
        OrganisationId brand = unitOfWork.user().organisation();
        List<DeclaredPassport> types = declared.ofBrand(brand);
        return subjects.find(brand, identifier)
                .map(subject -> unitOfWork.inOwnDatabase(session -> {
                    String chosen =
                            versions.packOf(session, subject.productId()).orElse(pack);
                    return new OwnPassport(
                            subject,
                            versions.latest(session, subject.keys()),
                            types.stream()
                                    .filter(type ->
                                            chosen.isEmpty() || type.pack().id().equals(chosen))
                                    .findFirst());
                }));
    }
}
