package com.jitrace.app.web.console.supplier;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.CaseLabelService;
import com.jitrace.app.supply.part.PartLabelPrinter;
import com.jitrace.app.supply.part.PartsBoxLabel;
import com.jitrace.app.supply.part.SupplierCodeOrderService;
import com.jitrace.app.supply.part.SupplierPartNumberService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows a supplier its part numbers; draws codes, and gives out their lists and the labels of cases. */
@Named
@RequestScoped
public class SupplierPartNumbersPage {
    private final SupplierPartNumberService supplierPartNumberService;
    private final SupplierCodeOrderService supplierCodeOrderService;
    private final ConsolePageContext consolePageContext;
    private final CaseLabelService caseLabelService;
    private final PartLabelPrinter printer;
    private int labelsFrom = 1;
    private @Nullable Map<BatchRef, Long> cases;
    private String offer = "";
    private int count = 100;
    private BatchRef ref = BatchRef.NONE;

    private @Nullable List<SupplierPartNumberService.Offer> offers;
    private @Nullable List<SupplierPartNumberService.Drawn> drawn;

    @Inject
    SupplierPartNumbersPage(
            SupplierPartNumberService supplierPartNumberService,
            SupplierCodeOrderService supplierCodeOrderService,
            ConsolePageContext consolePageContext,
            CaseLabelService caseLabelService,
            PartLabelPrinter printer) {
        this.printer = printer;
        this.supplierPartNumberService = supplierPartNumberService;
        this.supplierCodeOrderService = supplierCodeOrderService;
        this.consolePageContext = consolePageContext;
        this.caseLabelService = caseLabelService;
    }

    public List<SupplierPartNumberService.Offer> offers() {
        if (offers == null) {
            offers = supplierPartNumberService.offers();
        }
        return offers;
    }

    public List<SupplierPartNumberService.Drawn> drawn() {
        if (drawn == null) {
            drawn = supplierPartNumberService.drawn();
        }
        return drawn;
    }

    /** State of a draw, and the style of its badge. */
    public String state(SupplierPartNumberService.Drawn draw) {
        return draw.there() ? "final" : draw.givenUp() ? "refused" : "waiting";
    }

    public List<SelectItem> offerChoices() {
        return offers().stream()
                .map(one -> new SelectItem(
                        one.party() + " " + one.part().product(), one.part().name() + " · " + one.manufacturer()))
                .toList();
    }

    /** Draws whose list can be downloaded. */
    public List<SelectItem> lists() {
        return drawn().stream()
                .filter(SupplierPartNumberService.Drawn::there)
                .map(one -> new SelectItem(
                        one.ref().value(),
                        one.ref() + " · " + one.name() + " · " + consolePageContext.number(one.count())))
                .toList();
    }

    public @Nullable String draw() {
        String[] named = offer.split(" ");
        if (named.length != 2) {
            return consolePageContext.refuse(consolePageContext.say("part.unknown"));
        }
        SupplierCodeOrderService.Outcome result =
                supplierCodeOrderService.draw(new PartyId(named[0]), new ProductId(named[1]), count);
        if (result instanceof SupplierCodeOrderService.NotDrawn not) {
            return consolePageContext.refuse(consolePageContext.say(not.code(), not.argument()));
        }
        return consolePageContext.go(
                "supplies",
                "part.drawn-done",
                ((SupplierCodeOrderService.Drawn) result).ref().value(),
                count);
    }

    /** Sends the list of a draw as the answer to this request. */
    public @Nullable String fetch() {
        SupplierCodeOrderService.Fetch result = supplierCodeOrderService.fetch(ref);
        if (result instanceof SupplierCodeOrderService.Fetched fetched) {
            send(
                    fetched.ref() + ".csv",
                    "text/csv; charset=utf-8",
                    fetched.csv().getBytes(StandardCharsets.UTF_8));
            return null;
        }
        return consolePageContext.refuse(consolePageContext.say(
                result instanceof SupplierCodeOrderService.NotFetched not ? not.code() : "part.unknown"));
    }

    /** Sends the labels of a draw as the answer to this request. */
    public @Nullable String print() {
        printer.printDrawn(ref, labelsFrom - 1)
                .ifPresentOrElse(
                        pdf -> send(ref + "-" + labelsFrom + ".pdf", "application/pdf", pdf),
                        () -> consolePageContext.refuse(consolePageContext.say("part.labels-none")));
        return null;
    }

    public int getLabelsFrom() {
        return labelsFrom;
    }

    public void setLabelsFrom(int labelsFrom) {
        this.labelsFrom = labelsFrom;
    }

    private static void send(String name, String type, byte[] content) {
        FacesContext faces = FacesContext.getCurrentInstance();
        ExternalContext answer = faces.getExternalContext();
        answer.responseReset();
        answer.setResponseContentType(type);
        answer.setResponseHeader("Content-Disposition", "attachment; filename=\"" + name + "\"");
        answer.setResponseHeader("Cache-Control", "no-store");
        try {
            answer.getResponseOutputStream().write(content);
        } catch (IOException e) {
            throw new UncheckedIOException("the list could not be sent", e);
        }
        faces.responseComplete();
    }

    /** The number of cases of a batch that have not arrived yet. */
    public long cases(String batch) {
        if (cases == null) {
            cases = caseLabelService.cases().stream()
                    .collect(Collectors.groupingBy(PartsBoxLabel::ref, Collectors.counting()));
        }
        return cases.getOrDefault(new BatchRef(batch), 0L);
    }

    public @Nullable String labels(String batch) {
        caseLabelService
                .labels(new BatchRef(batch))
                .ifPresentOrElse(
                        pdf -> send(batch + "-cases.pdf", "application/pdf", pdf),
                        () -> consolePageContext.refuse(consolePageContext.say("part.no-cases")));
        return null;
    }

    public String getOffer() {
        return offer;
    }

    public void setOffer(@Nullable String offer) {
        this.offer = offer == null ? "" : offer;
    }

    public int getCount() {
        return count;
    }

    public void setCount(int count) {
        this.count = count;
    }

    public String getRef() {
        return ref.value();
    }

    public void setRef(@Nullable String ref) {
        this.ref = new BatchRef(ref == null ? "" : ref);
    }
}
