package com.jitrace.app.supply.part;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.governance.tier.PartnershipEndService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationDocument;
import com.jitrace.app.testing.TestWorks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DismissedSupplierTest {
    private final TestWorks works = new TestWorks(3);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void getsNoLaterSpecificationNoLaterDrawingAndNoList(boolean partnershipEnds) throws IOException {
        String earlier = specifyWithDrawing("earlier");
        assertThat(works.<SupplierCodeOrderService, Object>supplier(
                        SupplierCodeOrderService.class,
                        supplierCodeOrderService -> supplierCodeOrderService.fetch(works.ref)))
                .isInstanceOf(SupplierCodeOrderService.Fetched.class);
        if (partnershipEnds) {
            works.admin(
                    PartnershipEndService.class,
                    partnershipEndService -> partnershipEndService.end(works.supplierParty, PartyId.NONE));
        } else {
            works.admin(
                    AuthorisationService.class,
                    authorisationService -> authorisationService.revoke(
                            authorisationService.all().getFirst().id()));
        }
        works.settle();

        String later = specifyWithDrawing("later");

        assertThat(works.supplier(SupplierPartNumberService.class, SupplierPartNumberService::offers)
                        .getFirst()
                        .part()
                        .version())
                .isEqualTo(2);
        assertThat(drawing(earlier)).isPresent();
        assertThat(drawing(later)).isEmpty();
        assertThat(works.<SupplierCodeOrderService, Object>supplier(
                        SupplierCodeOrderService.class,
                        supplierCodeOrderService -> supplierCodeOrderService.fetch(works.ref)))
                .isEqualTo(new SupplierCodeOrderService.NotFetched("part.not-authorised-now"));
    }

    private Optional<PartFileService.Shown> drawing(String hash) {
        return works.supplier(
                PartFileService.class,
                partFileService -> partFileService.findDrawing(works.supplierParty, works.seal, hash));
    }

    private String specifyWithDrawing(String title) throws IOException {
        works.application.clock().move(Duration.ofMinutes(1));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (PDDocument pdf = new PDDocument()) {
            pdf.addPage(new PDPage());
            pdf.getDocumentInformation().setTitle(title);
            pdf.save(file);
        }
        String hash = ((MediaUploadService.Taken) works.admin(
                        PartFileService.class,
                        partFileService -> partFileService.take(new ByteArrayInputStream(file.toByteArray()))))
                .hash();
        works.admin(
                SpecificationService.class,
                specificationService -> specificationService.specify(
                        works.seal,
                        TracingMode.LOT,
                        new Specification(
                                List.of(),
                                List.of(new SpecificationDocument(SpecificationDocument.Kind.DRAWING, title, hash)))));
        return hash;
    }
}
