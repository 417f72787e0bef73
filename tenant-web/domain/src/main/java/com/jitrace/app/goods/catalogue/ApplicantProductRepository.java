package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.Session;

/** Keeps the products of an applicant, which has no database yet. The caller has checked its right to the application. */
@ApplicationScoped
public class ApplicantProductRepository {
    /** Few, because anybody can apply. */
    public static final int PRODUCTS_MAX = 20;

    private final Databases databases;
    private final Clock clock;
    private final Session session;
    private final ProductDraftRepository productDraftRepository;

    @Inject
    ApplicantProductRepository(
            Databases databases, Clock clock, Session session, ProductDraftRepository productDraftRepository) {
        this.databases = databases;
        this.clock = clock;
        this.session = session;
        this.productDraftRepository = productDraftRepository;
    }

    public List<ProductWords> of(String application) {
        return databases.inControlTransaction(() -> Sql.of(
                        "SELECT * FROM applicant_product WHERE application_id = ? ORDER BY name, gtin", application)
                .list(session, ProductWords.class));
    }

    /** Adds a product, or replaces the one with its GTIN. Returns the faults. */
    public List<FieldFault> keep(String application, String prefixes, ProductWords words) {
        List<FieldFault> faults = new ArrayList<>(words.form(List.of()).problems(attributes -> List.of()));
        Gtin.read(words.gtin())
                .flatMap(gtin -> ProductChecks.foreign(gtin, prefixes))
                .ifPresent(faults::add);
        if (!faults.isEmpty()) {
            return faults;
        }
        String gtin = Gtin.read(words.gtin()).orElseThrow().value();
        ProductData sheet = words.sheet();
        return databases.inControlTransaction(() -> {
            if (Sql.of(
                                    "SELECT COUNT(*) FROM applicant_product WHERE application_id = ? AND gtin <> ? FOR UPDATE",
                                    application,
                                    gtin)
                            .number(session)
                    >= PRODUCTS_MAX) {
                return List.of(FieldFault.of("", "prepare.too-many", PRODUCTS_MAX));
            }
            Sql.of(
                            "REPLACE INTO applicant_product (application_id, gtin, name, description) VALUES (?)",
                            List.of(application, gtin, sheet.name(), sheet.description()))
                    .execute(session);
            return List.of();
        });
    }

    public void remove(String application, String gtin) {
        databases.inControlTransaction(() -> {
            Sql.of("DELETE FROM applicant_product WHERE application_id = ? AND gtin = ?", application, Sql.ascii(gtin))
                    .execute(session);
            return true;
        });
    }

    /** Makes them drafts of the admitted brand; repeatable. */
    public void handOver(String application, OrganisationId brand) {
        for (ProductWords words : of(application)) {
            databases.inTransaction(brand, () -> {
                productDraftRepository.store(new Gtin(words.gtin()), words.sheet(), clock.millis());
                return true;
            });
            remove(application, words.gtin());
        }
    }
}
