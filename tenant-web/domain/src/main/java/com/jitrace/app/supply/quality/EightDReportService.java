package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.pdf.PdfPhoto;
import com.jitrace.app.supply.trace.AffectedProductService;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Optional;

/** Prints a notice as an 8D report, as it stands now. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class EightDReportService {
    private static final int PHOTOS_MAX = 3;

    /** @param namesCustomers false for a report that goes to a customer, who must not learn the others */
    public record Options(Language language, ZoneId zone, boolean namesCustomers) {}

    private final UnitOfWork unitOfWork;
    private final Clock clock;
    private final QualityNoticeViewService qualityNoticeViewService;
    private final ComplaintService complaintService;
    private final QualityClaimService qualityClaimService;
    private final AffectedProductService affectedProductService;
    private final SupplierLotQueries supplierLotQueries;
    private final QualityNoticeRepository qualityNoticeRepository;
    private final MediaFileFinder mediaFileFinder;

    @Inject
    EightDReportService(
            UnitOfWork unitOfWork,
            Clock clock,
            QualityNoticeViewService qualityNoticeViewService,
            ComplaintService complaintService,
            QualityClaimService qualityClaimService,
            AffectedProductService affectedProductService,
            SupplierLotQueries supplierLotQueries,
            QualityNoticeRepository qualityNoticeRepository,
            MediaFileFinder mediaFileFinder) {
        this.unitOfWork = unitOfWork;
        this.clock = clock;
        this.qualityNoticeViewService = qualityNoticeViewService;
        this.complaintService = complaintService;
        this.qualityClaimService = qualityClaimService;
        this.affectedProductService = affectedProductService;
        this.supplierLotQueries = supplierLotQueries;
        this.qualityNoticeRepository = qualityNoticeRepository;
        this.mediaFileFinder = mediaFileFinder;
    }

    /** Empty unless this organisation handles such a notice. */
    public Optional<byte[]> print(String id, Options options) {
        return qualityNoticeViewService
                .find(id)
                .flatMap(view -> complaintService.read(id).map(complaint -> collect(view, complaint)))
                .map(report -> new EightDReportPdf(report, options, Texts.in(options.language())).draw(clock));
    }

    private EightDReport collect(QualityNoticeViewService.View view, Complaint complaint) {
        return new EightDReport(
                unitOfWork.user().organisationName(),
                view,
                complaint,
                qualityClaimService.of(view.notice().id()),
                unitOfWork.readOnly(() -> supplierLotQueries.of(view.goods().pieces())),
                qualityNoticeViewService.reach(view),
                affectedProductService.list(view.origin()),
                unitOfWork.readOnly(() -> qualityNoticeRepository.recall(view.notice())),
                complaint.ownFiles().stream()
                        .flatMap(file -> photo(file).stream())
                        .limit(PHOTOS_MAX)
                        .toList());
    }

    private Optional<PdfPhoto> photo(QualityNoticeFile named) {
        OrganisationId self = unitOfWork.user().organisation();
        return mediaFileFinder
                .find(self, named.hash())
                .filter(file -> file.kind() == MediaKind.JPEG)
                .map(file -> {
                    ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
                    try {
                        mediaFileFinder.content(self, file).write(0, file.bytes() - 1, jpeg);
                    } catch (IOException e) {
                        throw new UncheckedIOException("a file cannot be read: " + file.hash(), e);
                    }
                    return new PdfPhoto(jpeg.toByteArray(), named.name(), named.name());
                });
    }
}
