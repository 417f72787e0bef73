package com.jitrace.app.web.console.file;

import com.jitrace.app.consumer.campaign.VoucherImporter;
import com.jitrace.app.extension.PackStepService;
import com.jitrace.app.goods.adoption.SerialImporter;
import com.jitrace.app.goods.fileimport.MovementImporter;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipService;
import com.jitrace.app.goods.packing.PackingLineImporter;
import com.jitrace.app.goods.printing.CodeOrderImporter;
import com.jitrace.app.goods.printing.WastedLabelImporter;
import com.jitrace.app.goods.recording.ImportPlaceOption;
import com.jitrace.app.governance.tier.PartnerImporter;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.importing.FileUploadService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.writing.PassportImporter;
import com.jitrace.app.supply.attachment.AttachmentImporter;
import com.jitrace.app.supply.purchasing.PartOrder;
import com.jitrace.app.supply.registration.SupplierSheetImporter;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.TextEncoding;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.DateTimeInput;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Takes a file from the page of its kind, and leads to its preview. */
@Named
@RequestScoped
public class ImportUploadBean {
    private static final String STEP_SEPARATOR = ":";
    private static final String QUANTITY_FIELD = "quantity-";

    private @Nullable UploadedFormFile file;
    private @Nullable UploadedFormFile archive;
    private @Nullable PlaceForm place;
    private String act = "sell";
    private String zone = "";

    private final FileUploadService fileUploadService;
    private final PlaceField placeField;
    private final UnitOfWork unitOfWork;
    private final ConsolePageContext consolePageContext;
    private final UploadedZipService uploadedZipService;
    private final MovementImporter movementImporter;
    private final SiteService siteService;

    @Inject
    ImportUploadBean(
            FileUploadService fileUploadService,
            PlaceField placeField,
            UnitOfWork unitOfWork,
            ConsolePageContext consolePageContext,
            UploadedZipService uploadedZipService,
            MovementImporter movementImporter,
            SiteService siteService) {
        this.siteService = siteService;
        this.uploadedZipService = uploadedZipService;
        this.fileUploadService = fileUploadService;
        this.placeField = placeField;
        this.unitOfWork = unitOfWork;
        this.consolePageContext = consolePageContext;
        this.movementImporter = movementImporter;
    }

    /** For a kind without options. */
    public @Nullable String check(String kind) throws IOException {
        return upload(kind, ImportOptions.NONE);
    }

    public @Nullable String checkMovements() throws IOException {
        String[] actAndStep = act.split(STEP_SEPARATOR, 2);
        Optional<ZoneId> known = zone.isBlank() ? siteService.zone() : DateTimeInput.zone(zone);
        return known.isEmpty() && !zone.isBlank()
                ? consolePageContext.refuseAt("zone", consolePageContext.say("table.zone-unknown"))
                : upload(
                        MovementImporter.KIND,
                        MovementImporter.options(actAndStep[0], known)
                                .with(MovementImporter.STEP, actAndStep.length > 1 ? actAndStep[1] : ""));
    }

    public @Nullable String checkLine() throws IOException {
        return placeField.accept(getPlace())
                ? upload(
                        PackingLineImporter.KIND,
                        ImportPlaceOption.of(getPlace().where()))
                : null;
    }

    public @Nullable String checkPartners(String under) throws IOException {
        return upload(PartnerImporter.KIND, ImportOptions.of(PartnerImporter.UNDER, under));
    }

    public @Nullable String checkPassports(String pack, String subject) throws IOException {
        return upload(
                PassportImporter.KIND,
                PassportImporter.options(
                        pack, subject, consolePageContext.text().language()));
    }

    public @Nullable String checkAttachments(String party, String fileKind) throws IOException {
        return upload(AttachmentImporter.KIND, AttachmentImporter.options(new PartyId(party), fileKind));
    }

    /** @param supply the supplier and the part number, written like the key of an order without a number */
    public @Nullable String checkSupplierSheet(String supply) throws IOException {
        PartOrder.Key key = PartOrder.Key.read(supply);
        return upload(
                SupplierSheetImporter.KIND,
                SupplierSheetImporter.options(key.party(), key.product().value()));
    }

    public @Nullable String checkVouchers() throws IOException {
        return upload(
                VoucherImporter.KIND, ImportOptions.of(VoucherImporter.CAMPAIGN, consolePageContext.parameter("id")));
    }

    public @Nullable String checkSerials(ImportOptions options) throws IOException {
        return upload(SerialImporter.KIND, options);
    }

    public @Nullable String checkWaste(String printed) throws IOException {
        return upload(
                WastedLabelImporter.KIND, WastedLabelImporter.options(consolePageContext.parameter("id"), printed));
    }

    /** Without a file, the fields {@code quantity-GTIN} are the order. */
    public @Nullable String checkCodes(String format, String design, String printer) throws IOException {
        ImportOptions options = CodeOrderImporter.options(format, design, printer);
        Map<String, String> quantities = new TreeMap<>();
        FacesContext.getCurrentInstance()
                .getExternalContext()
                .getRequestParameterMap()
                .forEach((name, value) -> {
                    if (name.startsWith(QUANTITY_FIELD) && !value.isBlank()) {
                        quantities.put(name.substring(QUANTITY_FIELD.length()), value);
                    }
                });
        if (quantities.isEmpty() == (file == null)) {
            return consolePageContext.refuse(consolePageContext.say("print.quantities-or-file"));
        }
        return file == null
                ? stage(CodeOrderImporter.KIND, CodeOrderImporter.file(quantities), options)
                : upload(CodeOrderImporter.KIND, options);
    }

    private @Nullable String upload(String kind, ImportOptions options) throws IOException {
        if (file == null) {
            return consolePageContext.refuseAt("file", consolePageContext.say("products.no-file"));
        }
        byte[] sheet;
        try (InputStream in = file.getInputStream()) {
            sheet = in.readNBytes(ImportTableLimits.BYTES_MAX + 1);
        }
        if (archive == null) {
            return stage(kind, sheet, options);
        }
        try (InputStream in = archive.getInputStream()) {
            return switch (uploadedZipService.upload(in)) {
                case UploadedZipService.Stored stored ->
                    stage(kind, sheet, options.with(UploadedZip.OPTION, stored.id()));
                case UploadedZipService.Unpacking unpacking ->
                    stage(kind, sheet, options.with(UploadedZip.OPTION, unpacking.id()));
                case UploadedZipService.Refused refused ->
                    consolePageContext.refuseAt("archive", refused.why().in(consolePageContext.text()));
            };
        }
    }

    private @Nullable String stage(String kind, byte[] bytes, ImportOptions options) {
        try {
            String usual =
                    TextEncoding.usualFor(consolePageContext.text().language()).name();
            return FileImportPage.redirect(
                    fileUploadService.upload(kind, bytes, options.with(ImportOptions.USUAL_CHARSET, usual)));
        } catch (UnreadableTableException e) {
            return consolePageContext.refuseAt("file", e.fault().in(consolePageContext.text()));
        }
    }

    static String actKey(String act) {
        return act.equals("step") ? "table.field.step" : "subject." + act;
    }

    /** Each business step is offered too, for a file that does not name it. */
    public List<SelectItem> acts(List<PackStepService.OfferedStep> steps) {
        List<SelectItem> acts = new ArrayList<>();
        for (String one : movementImporter.actsOf(unitOfWork)) {
            acts.add(new SelectItem(one, consolePageContext.say(actKey(one))));
            if (one.equals("step")) {
                steps.forEach(step -> acts.add(new SelectItem(
                        one + STEP_SEPARATOR + step.name(),
                        consolePageContext.say(
                                "movements.step",
                                step.label()
                                        .orElseThrow()
                                        .in(consolePageContext.text().language())))));
            }
        }
        return acts;
    }

    public PlaceForm getPlace() {
        if (place == null) {
            place = new PlaceForm();
            placeField.prefill(place);
        }
        return place;
    }

    public @Nullable UploadedFormFile getFile() {
        return file;
    }

    public void setFile(@Nullable UploadedFormFile file) {
        this.file = file;
    }

    public @Nullable UploadedFormFile getArchive() {
        return archive;
    }

    public void setArchive(@Nullable UploadedFormFile archive) {
        this.archive = archive;
    }

    public String getAct() {
        return act;
    }

    public void setAct(@Nullable String act) {
        this.act = act == null ? "" : act;
    }

    public String getZone() {
        return zone;
    }

    public void setZone(@Nullable String zone) {
        this.zone = zone == null ? "" : zone;
    }
}
