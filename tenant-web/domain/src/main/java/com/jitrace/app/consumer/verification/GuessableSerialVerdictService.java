package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The verdict for a guessable serial. It never sees whether the serial exists, and names no batch, since the chain shows each batch's trade. */
@ApplicationScoped
class GuessableSerialVerdictService {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;

    private final ReadModelQueries readModelQueries;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final SharedVerdictFactsReader sharedVerdictFactsReader;
    private final ProductRepository productRepository;
    private final PartQueries partQueries;
    private final UnitRepository unitRepository;

    @Inject
    GuessableSerialVerdictService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            SharedVerdictFactsReader sharedVerdictFactsReader,
            ProductRepository productRepository,
            PartQueries partQueries,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.sharedVerdictFactsReader = sharedVerdictFactsReader;
        this.productRepository = productRepository;
        this.partQueries = partQueries;
        this.unitRepository = unitRepository;
    }

    Verdict of(OrganisationId brand, ProductId productId, Verdict unknown) {
        Organisation named = organisationDirectory.find(brand).orElseThrow();
        return databases.readOnly(brand, () -> {
            Product product = productRepository.find(productId).orElseThrow();
            List<RecallInForce> recalls = readModelQueries.recallsInForce().stream()
                    .filter(flag -> concerns(flag.target(), productId))
                    .map(flag -> recall(flag, product))
                    .distinct()
                    .toList();
            Optional<RecallInForce> whole = recalls.stream()
                    .filter(recall -> recall.scope().equals("product"))
                    .findAny();
            return new Verdict(
                    whole.isPresent() ? VerdictState.RECALLED : VerdictState.UNKNOWN,
                    unknown.code(),
                    Optional.empty(),
                    named.name(),
                    named.domain(),
                    Optional.of(withoutFiles(product.sheet().published())),
                    List.of(new Verdict.Reason(
                            Verdict.Question.ISSUED, Verdict.Answer.NOT_CHECKED, PublicSerialLookup.GUESSABLE, "")),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    whole,
                    PlaceComparison.NONE,
                    ItemStanding.NONE,
                    unknown.record(),
                    new ExpectedLabelContent(
                            LotDates.NONE, Optional.empty(), LocalDate.EPOCH, whole.isPresent() ? List.of() : recalls),
                    PackVerdictReasons.NONE);
        });
    }

    /** Their addresses have a batch. */
    private static ProductData withoutFiles(ProductData sheet) {
        return new ProductData(
                sheet.name(),
                sheet.description(),
                sheet.attributes(),
                List.of(),
                sheet.signs(),
                sheet.vendors(),
                sheet.links(),
                List.of(),
                sheet.translations());
    }

    private boolean concerns(CertifiedRecall.Target recalled, ProductId product) {
        Predicate<BatchRef> isBatchOfProduct = ref -> readModelQueries
                .batch(ref)
                .filter(batch -> batch.productId().equals(product))
                .isPresent();
        return switch (recalled.scope()) {
            case "product" -> recalled.target().equals(product.value());
            case "lot" ->
                partQueries
                        .lot(recalled.target())
                        .filter(lot -> lot.productId().equals(product))
                        .isPresent();
            case "unit" ->
                unitRepository.contents(recalled.target()).stream()
                        .map(ItemRun::ref)
                        .anyMatch(isBatchOfProduct);
            default -> isBatchOfProduct.test(new BatchRef(recalled.target()));
        };
    }

    private RecallInForce recall(CertifiedRecall flag, Product product) {
        Optional<RecallNotice> notice =
                chainReferencedDocumentRepository.document(flag.doc()).map(RecallNotice::of);
        String subject = switch (flag.target().scope()) {
            case "product" -> product.name();
            case "lot" -> sharedVerdictFactsReader.lot(flag.target().target()).label();
            default -> "";
        };
        return new RecallInForce(
                flag.target().scope(),
                subject,
                notice.map(RecallNotice::reason).orElse(flag.reason()),
                notice.map(RecallNotice::remedy).orElse(""),
                notice.map(RecallNotice::translations).orElse(Map.of()));
    }
}
