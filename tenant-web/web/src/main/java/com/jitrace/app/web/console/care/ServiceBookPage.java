package com.jitrace.app.web.console.care;

import com.jitrace.app.consumer.service.AfterSalesRefusal;
import com.jitrace.app.consumer.service.ItemServiceBookEntry;
import com.jitrace.app.consumer.service.PartReplacementEntryWriter;
import com.jitrace.app.consumer.service.ServiceBookService;
import com.jitrace.app.consumer.service.ServiceBookViewService;
import com.jitrace.app.consumer.service.Warranty;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The warranty and service book of the item in the address, for a workshop. */
@Named
@RequestScoped
public class ServiceBookPage {
    /** @param warning of a recall or a theft, or "" */
    public record ShownBook(
            ServiceBookService.OpenBook book,
            ServiceBookViewService.ItemCare care,
            String product,
            String warning,
            String warranty,
            Map<String, PartSource> newParts) {
        /** Who made and supplied the part that an entry has put in, or "". */
        public String sourceOf(ItemServiceBookEntry entry, Texts texts) {
            return Optional.ofNullable(newParts.get(entry.id()))
                    .map(source -> source.label() + " · " + source.in(texts))
                    .orElse("");
        }

        public boolean lacksSale() {
            Verdict verdict = book.item().verdict();
            return verdict.comparison().shipped() && verdict.recall().isEmpty();
        }
    }

    private final ServiceBookService serviceBookService;
    private final ServiceBookViewService serviceBookViewService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;
    private final PartReplacementEntryWriter partReplacementEntryWriter;
    private @Nullable List<ShownBook> opened;
    private String kind = ItemServiceBookEntry.ServiceKind.MAINTENANCE.name();
    private String day = "";
    private String words = "";

    @Inject
    ServiceBookPage(
            ServiceBookService serviceBookService,
            ServiceBookViewService serviceBookViewService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            Clock clock,
            PartReplacementEntryWriter partReplacementEntryWriter) {
        this.partReplacementEntryWriter = partReplacementEntryWriter;
        this.serviceBookService = serviceBookService;
        this.serviceBookViewService = serviceBookViewService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
    }

    @PostConstruct
    void beginWithToday() {
        day = today().toString();
    }

    private LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), consolePageContext.zone());
    }

    public List<ShownBook> opened() {
        if (opened == null) {
            opened = serviceBookService.open(pageAddress.text("code")).map(this::show).stream()
                    .toList();
        }
        return opened;
    }

    private ShownBook show(ServiceBookService.OpenBook book) {
        Verdict verdict = book.item().verdict();
        VerdictWording wording = new VerdictWording(verdict, consolePageContext.text());
        ServiceBookViewService.ItemCare care = serviceBookViewService.read(
                book.item(), consolePageContext.text().language());
        return new ShownBook(
                book,
                care,
                verdict.productAsReleased().map(ProductData::name).orElse(pageAddress.text("code")),
                book.item().isStolen() || verdict.recall().isPresent()
                        ? wording.recorded() + " " + wording.advice()
                        : "",
                care.warranty()
                        .map(warranty -> sentence(warranty, wording))
                        .orElseGet(() -> consolePageContext.say("service.no-warranty")),
                partReplacementEntryWriter.sourcesOfNewParts(book));
    }

    private String sentence(Warranty warranty, VerdictWording wording) {
        return String.join(
                " ",
                consolePageContext.say(
                        today().isAfter(warranty.until()) ? "m.warranty.ended" : "m.warranty.until",
                        wording.day(warranty.until())),
                warranty.byBuyersWord() ? consolePageContext.say("m.warranty.by-word") : "",
                warranty.terms());
    }

    public List<String> kinds() {
        return Stream.of(ItemServiceBookEntry.ServiceKind.values())
                .map(Enum::name)
                .toList();
    }

    public @Nullable String write() {
        LocalDate when;
        try {
            when = LocalDate.parse(day);
        } catch (DateTimeParseException e) {
            return consolePageContext.refuseAt("day", consolePageContext.say(AfterSalesRefusal.DAY.textKey()));
        }
        return told(
                serviceBookService.write(
                        pageAddress.text("code"), ItemServiceBookEntry.ServiceKind.valueOf(kind), when, words),
                "service.written");
    }

    public @Nullable String withdraw(String id) {
        return told(serviceBookService.withdraw(pageAddress.text("code"), id), "service.withdrawn");
    }

    private @Nullable String told(Optional<AfterSalesRefusal> refusal, String done) {
        return refusal.isPresent()
                ? consolePageContext.refuse(consolePageContext.say(refusal.get().textKey()))
                : consolePageContext.go("service?code=" + pageAddress.encoded(pageAddress.text("code")), done);
    }

    public String getKind() {
        return kind;
    }

    public void setKind(@Nullable String kind) {
        this.kind = kind == null ? "" : kind;
    }

    public String getDay() {
        return day;
    }

    public void setDay(@Nullable String day) {
        this.day = day == null ? "" : day;
    }

    public String getWords() {
        return words;
    }

    public void setWords(@Nullable String words) {
        this.words = words == null ? "" : words;
    }
}
