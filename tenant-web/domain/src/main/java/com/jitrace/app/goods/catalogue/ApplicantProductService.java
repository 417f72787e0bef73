package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Keeps the products of an applicant, which has no database yet. The caller has checked its right to the application. */
@ApplicationScoped
public class ApplicantProductService {
    /** Few, because anybody can apply. */
    public static final int PRODUCTS_MAX = 20;

    private final Databases databases;
    private final Clock clock;
    private final ProductDraftRepository productDraftRepository;
    private final ApplicantProductRepository applicantProductRepository;

    @Inject
    ApplicantProductService(
            Databases databases,
            Clock clock,
            ProductDraftRepository productDraftRepository,
            ApplicantProductRepository applicantProductRepository) {
        this.databases = databases;
        this.clock = clock;
        this.productDraftRepository = productDraftRepository;
        this.applicantProductRepository = applicantProductRepository;
    }

    public List<MinimalProductForm> of(String application) {
        return databases.inControlTransaction(() -> applicantProductRepository.findAll(application));
    }

    /** Adds a product, or replaces the one with its GTIN. Returns the faults. */
    public List<FieldFault> keep(String application, String prefixes, MinimalProductForm words) {
        List<FieldFault> faults = new ArrayList<>(words.form(List.of()).problems(attributes -> List.of()));
        Gtin.read(words.gtin())
                .flatMap(gtin -> ProductValidator.foreign(gtin, prefixes))
                .ifPresent(faults::add);
        if (!faults.isEmpty()) {
            return faults;
        }
        String gtin = Gtin.read(words.gtin()).orElseThrow().value();
        ProductData sheet = words.sheet();
        return databases.inControlTransaction(() -> {
            if (applicantProductRepository.lockAndCountOthers(application, gtin) >= PRODUCTS_MAX) {
                return List.of(FieldFault.of("", "prepare.too-many", PRODUCTS_MAX));
            }
            applicantProductRepository.store(application, gtin, sheet);
            return List.of();
        });
    }

    public void remove(String application, String gtin) {
        databases.inControlTransaction(() -> {
            applicantProductRepository.delete(application, gtin);
            return true;
        });
    }

    /** Makes them drafts of the admitted brand; repeatable. */
    public void handOver(String application, OrganisationId brand) {
        for (MinimalProductForm words : of(application)) {
            databases.inTransaction(brand, () -> {
                productDraftRepository.store(new Gtin(words.gtin()), words.sheet(), clock.millis());
                return true;
            });
            remove(application, words.gtin());
        }
    }
}
