package com.jitrace.app.web.console.supplier;

import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.part.SupplierPartNumberService;
import com.jitrace.app.supply.registration.PartRegistrationService;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.manufacturer.PartFilesBean;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets a supplier register one part with its measured values. The part number is in the address. */
@Named
@RequestScoped
public class PartRecordsPage {
    private static final int TEMPLATES_MAX = 5;

    private final SupplierPartNumberService supplierPartNumberService;
    private final PartRegistrationService partRegistrationService;
    private final ConsolePageContext consolePageContext;
    private final PartFileService partFileService;
    private final PlaceField placeField;

    private String offer = "";
    private String code = "";
    private String serial = "";
    private String lot = "";
    private String heat = "";
    private String made = "";
    private String expires = "";
    private String bestbefore = "";
    private String certificate = "";
    private int pieces = 1;
    private boolean withDeviations;
    private Map<String, String> values = new HashMap<>();
    private final PlaceForm place = new PlaceForm();

    private @Nullable UploadedFormFile paper;
    private @Nullable List<SupplierPartNumberService.Offer> offers;
    private @Nullable List<PartFilesBean.Row> drawings;

    @Inject
    PartRecordsPage(
            SupplierPartNumberService supplierPartNumberService,
            PartRegistrationService partRegistrationService,
            ConsolePageContext consolePageContext,
            PartFileService partFileService,
            PlaceField placeField) {
        this.supplierPartNumberService = supplierPartNumberService;
        this.partRegistrationService = partRegistrationService;
        this.consolePageContext = consolePageContext;
        this.partFileService = partFileService;
        this.placeField = placeField;
    }

    @PostConstruct
    void begin() {
        placeField.prefill(place);
        String named = consolePageContext.parameter("part");
        offer = named.matches("[0-9a-f]{32}-[0-9a-f]{32}") ? named : "";
    }

    private static String key(SupplierPartNumberService.Offer one) {
        return one.party() + "-" + one.part().product();
    }

    private List<SupplierPartNumberService.Offer> offers() {
        if (offers == null) {
            offers = supplierPartNumberService.offers();
        }
        return offers;
    }

    public List<SelectItem> offerChoices() {
        return offers().stream()
                .map(one -> new SelectItem(key(one), one.part().name() + " · " + one.manufacturer()))
                .toList();
    }

    private Optional<SupplierPartNumberService.Offer> chosen() {
        return offers().stream().filter(one -> key(one).equals(offer)).findFirst();
    }

    /** The chosen part number, or else the first few. */
    public List<SupplierPartNumberService.Offer> templateOffers() {
        return chosen().map(List::of)
                .orElseGet(() -> offers().stream().limit(TEMPLATES_MAX).toList());
    }

    public boolean isChosen() {
        return chosen().isPresent();
    }

    public List<SpecificationCharacteristic> characteristics() {
        return chosen().map(one -> one.part().specification().characteristics()).orElse(List.of());
    }

    /** The target with its unit, shown beside a field. */
    public String target(SpecificationCharacteristic one) {
        return one.target().shown()
                + (one.unit().isEmpty() || one.unit().equals("1")
                        ? ""
                        : " " + SpecificationCharacteristic.asDrawn(one.unit()));
    }

    /** Drawings and documents of the chosen part number. */
    public List<PartFilesBean.Row> drawings() {
        if (drawings == null) {
            drawings = chosen().map(this::drawings).orElse(List.of());
        }
        return drawings;
    }

    private List<PartFilesBean.Row> drawings(SupplierPartNumberService.Offer offer) {
        return offer.part().specification().attachments().stream()
                .map(drawing -> new PartFilesBean.Row(
                        drawing.title(),
                        consolePageContext.say("part.file." + drawing.kind().name()),
                        drawing.sha256(),
                        partFileService
                                .findDrawing(offer.party(), offer.part().product(), drawing.sha256())
                                .map(there -> "/console/partfile?hash=" + drawing.sha256() + "&party=" + offer.party()
                                        + "&product=" + offer.part().product())
                                .orElse("")))
                .toList();
    }

    public @Nullable String choose() {
        return "/console/partrecords.xhtml?part=" + offer + "&faces-redirect=true";
    }

    /** Uploads the certificate, if one was chosen; the record refers to it by its hash. */
    private Optional<String> certificateTrouble() {
        UploadedFormFile chosen = paper;
        if (chosen == null || chosen.getSize() == 0) {
            return Optional.empty();
        }
        try (InputStream in = chosen.getInputStream()) {
            MediaUploadService.Taking taking = partFileService.take(in);
            if (taking instanceof MediaUploadService.NotTaken why) {
                return Optional.of(consolePageContext.say(why.reason(), why.megabytesMax()));
            }
            certificate = ((MediaUploadService.Taken) taking).hash();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(consolePageContext.say("part.no-file"));
        }
    }

    public @Nullable String register() {
        if (!placeField.accept(place)) {
            return null;
        }
        Optional<String> refusal = certificateTrouble();
        if (refusal.isPresent()) {
            return consolePageContext.refuse(refusal.get());
        }
        Map<String, MeasuredValues.Value> measured = new HashMap<>();
        for (SpecificationCharacteristic one : characteristics()) {
            String typed = values.getOrDefault(one.name(), "");
            if (typed.length() > MeasuredValues.Value.CHARACTERS_MAX) {
                return consolePageContext.refuse(one.name() + ": " + consolePageContext.say("part.fault.VALUE_FORM"));
            }
            if (!typed.isBlank()) {
                measured.put(one.name(), new MeasuredValues.Value(typed.strip(), one.unit()));
            }
        }
        PartRegistrationService.Outcome result = partRegistrationService.register(
                new PartRegistrationService.Made(
                        code,
                        pieces,
                        serial,
                        lot,
                        heat,
                        Map.of(LotForm.MADE, made, LotForm.EXPIRES, expires, LotForm.BEST_BEFORE, bestbefore),
                        certificate,
                        new MeasuredValues(measured)),
                place.where(),
                withDeviations);
        if (result instanceof PartRegistrationService.NotRegistered not) {
            not.faults().forEach(this::tell);
            return null;
        }
        consolePageContext.go(
                "partrecords",
                "part.registered",
                consolePageContext.items(((PartRegistrationService.Registered) result).subject()));
        return choose();
    }

    private void tell(FieldFault fault) {
        String where =
                Set.of(LotForm.MADE, LotForm.EXPIRES, LotForm.BEST_BEFORE).contains(fault.field())
                        ? consolePageContext.say("table.field." + fault.field())
                        : consolePageContext.items(fault.field().isEmpty() ? fault.value() : fault.field());
        consolePageContext.refuse((where.isEmpty() ? "" : where + ": ")
                + consolePageContext.say(
                        fault.why().key(), fault.why().arguments().toArray()));
    }

    public PlaceForm getPlace() {
        return place;
    }

    public Map<String, String> getValues() {
        return values;
    }

    public void setValues(Map<String, String> values) {
        this.values = values;
    }

    public String getOffer() {
        return offer;
    }

    public void setOffer(@Nullable String offer) {
        this.offer = offer == null ? "" : offer;
    }

    public String getCode() {
        return code;
    }

    public void setCode(@Nullable String code) {
        this.code = code == null ? "" : code;
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = lot == null ? "" : lot;
    }

    public String getHeat() {
        return heat;
    }

    public void setHeat(@Nullable String heat) {
        this.heat = heat == null ? "" : heat;
    }

    public String getMade() {
        return made;
    }

    public void setMade(@Nullable String made) {
        this.made = made == null ? "" : made;
    }

    public String getExpires() {
        return expires;
    }

    public void setExpires(@Nullable String expires) {
        this.expires = expires == null ? "" : expires;
    }

    public String getBestbefore() {
        return bestbefore;
    }

    public void setBestbefore(@Nullable String bestbefore) {
        this.bestbefore = bestbefore == null ? "" : bestbefore;
    }

    public String getSerial() {
        return serial;
    }

    public void setSerial(@Nullable String serial) {
        this.serial = serial == null ? "" : serial;
    }

    public String getCertificate() {
        return certificate;
    }

    public void setCertificate(@Nullable String certificate) {
        this.certificate = certificate == null ? "" : certificate;
    }

    public int getPieces() {
        return pieces;
    }

    public void setPieces(int pieces) {
        this.pieces = pieces;
    }

    public boolean isWithDeviations() {
        return withDeviations;
    }

    public void setWithDeviations(boolean withDeviations) {
        this.withDeviations = withDeviations;
    }

    public @Nullable UploadedFormFile getPaper() {
        return paper;
    }

    public void setPaper(@Nullable UploadedFormFile paper) {
        this.paper = paper;
    }
}
