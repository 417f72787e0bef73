package com.jitrace.app.web.console.quality;

import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.quality.Complaint;
import com.jitrace.app.supply.quality.ComplaintAssignment;
import com.jitrace.app.supply.quality.ComplaintService;
import com.jitrace.app.supply.quality.QualityNoticeFile;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService;
import com.jitrace.app.supply.quality.QualityNoticeWideningService;
import com.jitrace.app.supply.quality.SupplierLot;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.time.Clock;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows and changes how the notice in the address is followed up: its owner, measures, files and further goods. */
@Named
@RequestScoped
public class ComplaintBean {
    private final NoticeFileForm document = new NoticeFileForm();
    private @Nullable Optional<Complaint> complaint;
    private @Nullable List<SupplierLot> lots;
    private @Nullable ComplaintAssignmentForm assignment;
    private @Nullable CorrectiveMeasuresForm measures;
    private boolean forSuppliers;
    private String goods = "";
    private final QualityNoticePage qualityNoticePage;
    private final QualityNoticeHandlingBean qualityNoticeHandlingBean;
    private final ComplaintService complaintService;
    private final QualityNoticeWideningService qualityNoticeWideningService;
    private final PartFileService partFileService;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;

    @Inject
    ComplaintBean(
            QualityNoticePage qualityNoticePage,
            QualityNoticeHandlingBean qualityNoticeHandlingBean,
            ComplaintService complaintService,
            QualityNoticeWideningService qualityNoticeWideningService,
            PartFileService partFileService,
            ConsolePageContext consolePageContext,
            Clock clock) {
        this.qualityNoticePage = qualityNoticePage;
        this.qualityNoticeHandlingBean = qualityNoticeHandlingBean;
        this.complaintService = complaintService;
        this.qualityNoticeWideningService = qualityNoticeWideningService;
        this.partFileService = partFileService;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
    }

    public boolean isShown() {
        return read().isPresent();
    }

    private Optional<Complaint> read() {
        if (complaint == null) {
            complaint = complaintService.read(qualityNoticePage.id());
        }
        return complaint;
    }

    public Complaint stored() {
        return read().orElseThrow();
    }

    public boolean isEditable() {
        return isShown()
                && qualityNoticePage.isStaff()
                && qualityNoticePage.notice().isOpen();
    }

    public boolean isWidenable() {
        return isEditable() && qualityNoticePage.notice().fromParty().isEmpty();
    }

    public boolean isOverdue() {
        LocalDate today = LocalDate.ofInstant(clock.instant(), consolePageContext.zone());
        return qualityNoticePage.notice().isOpen()
                && stored().assignment().due().filter(today::isAfter).isPresent();
    }

    public List<SupplierLot> lots() {
        if (lots == null) {
            lots = isWidenable() ? qualityNoticeWideningService.listLotsInside(qualityNoticePage.id()) : List.of();
        }
        return lots;
    }

    /** With the present owner, who may have left. */
    public List<SelectItem> owners() {
        ComplaintAssignment now = stored().assignment();
        Map<String, String> names = new LinkedHashMap<>(Map.of("", consolePageContext.say("case.nobody")));
        complaintService.listOwners().forEach(person -> names.put(person.accountId(), person.name()));
        names.putIfAbsent(now.ownerId(), now.ownerName());
        return names.entrySet().stream()
                .map(one -> new SelectItem(one.getKey(), one.getValue()))
                .toList();
    }

    public @Nullable String assign() {
        ComplaintAssignmentForm typed = getAssignment();
        Optional<LocalDate> due;
        try {
            due = Optional.of(typed.getDue().strip())
                    .filter(day -> !day.isEmpty())
                    .map(LocalDate::parse);
        } catch (DateTimeParseException unreadable) {
            return consolePageContext.refuse(consolePageContext.say("quality.assign.day"));
        }
        return tell(complaintService.assign(
                qualityNoticePage.id(), typed.getCustomer(), typed.getOwner(), typed.getTeam(), due));
    }

    public @Nullable String describe() {
        return tell(
                complaintService.describe(qualityNoticePage.id(), getMeasures().typed()));
    }

    public @Nullable String attach() throws IOException {
        Optional<LocalisableMessage> refusal = document.store(partFileService);
        Optional<QualityNoticeFile.Upload> file = document.stored();
        return refusal.isPresent() || file.isEmpty()
                ? consolePageContext.refuseAt(
                        "document",
                        refusal.orElse(LocalisableMessage.of("products.no-file"))
                                .in(consolePageContext.text()))
                : tell(complaintService.attach(qualityNoticePage.id(), file.get(), forSuppliers));
    }

    public @Nullable String detach(String hash) {
        return qualityNoticeHandlingBean.tell(
                complaintService.detach(qualityNoticePage.id(), hash), "quality.file.removed");
    }

    /** The name of the lot whose row opened the dialog, or "". */
    public String chosenLot() {
        return lots().stream()
                .filter(lot -> lot.reference().equals(consolePageContext.parameter("row")))
                .findFirst()
                .map(SupplierLot::title)
                .orElse("");
    }

    public @Nullable String add() {
        String of = goods.isBlank() ? consolePageContext.parameter("row") : goods;
        return qualityNoticeHandlingBean.tell(
                qualityNoticeWideningService.add(qualityNoticePage.id(), of),
                qualityNoticePage.notice().isHeld() ? "quality.add.done-held" : "quality.add.done");
    }

    private @Nullable String tell(QualityNoticeHandlingService.Outcome outcome) {
        return qualityNoticeHandlingBean.tell(outcome, "case.saved");
    }

    public ComplaintAssignmentForm getAssignment() {
        if (assignment == null) {
            assignment = new ComplaintAssignmentForm(stored().assignment());
        }
        return assignment;
    }

    public CorrectiveMeasuresForm getMeasures() {
        if (measures == null) {
            measures = new CorrectiveMeasuresForm(stored().measures());
        }
        return measures;
    }

    public NoticeFileForm getDocument() {
        return document;
    }

    public boolean isForSuppliers() {
        return forSuppliers;
    }

    public void setForSuppliers(boolean forSuppliers) {
        this.forSuppliers = forSuppliers;
    }

    public String getGoods() {
        return goods;
    }

    public void setGoods(@Nullable String goods) {
        this.goods = Objects.requireNonNullElse(goods, "");
    }
}
