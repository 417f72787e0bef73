package com.jitrace.app.web.console.passport;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.passport.author.PassportAuthor;
import com.jitrace.app.passport.reading.PassportListService;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the brand's passports and drafts, and the brands that let this organisation write values. */
@Named
@RequestScoped
public class PassportsPage {
    private final PassportListService passportListService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<PassportAuthor> authors;
    private @Nullable List<PassportListService.PassportRow> drafts;
    private final DisplayNameLookup displayNameLookup;

    @Inject
    PassportsPage(
            PassportListService passportListService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            DisplayNameLookup displayNameLookup) {
        this.displayNameLookup = displayNameLookup;
        this.passportListService = passportListService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public DatabasePagedListSource<PassportLine> rows() {
        return query -> passportListService.page(query).load(this::lines);
    }

    public String about(PassportListService.PassportRow row) {
        return consolePageContext.say(
                        "passports.granularity." + row.granularity().id()) + " "
                + switch (row.granularity()) {
                    case MODEL -> row.gtin();
                    case BATCH -> row.qualifier();
                    case ITEM -> consolePageContext.items(row.qualifier());
                };
    }

    public String state(PassportListService.PassportRow row) {
        return consolePageContext.say(
                "passports.state." + (row.archived() && row.state().equals("FINAL") ? "ARCHIVED" : row.state()));
    }

    public String address(PassportListService.PassportRow row) {
        return row.granularity() == PassportGranularity.ITEM
                ? "/console/passport.xhtml?piece=" + pageAddress.encoded(row.qualifier())
                : "/console/passport.xhtml?of="
                        + pageAddress.encoded(new ProductIdentifier(row.gtin(), row.qualifier(), "").path());
    }

    private Stream<PassportAuthor> authors() {
        if (authors == null) {
            authors = passportListService.authors();
        }
        return authors.stream();
    }

    /** Whether the user has passports of an own brand. */
    public boolean isOwn() {
        return authors().anyMatch(PassportAuthor::isBrand);
    }

    /** A sentence for each other brand. */
    public List<String> permits() {
        return authors()
                .flatMap(author -> author
                        .permit()
                        .map(permit -> consolePageContext.say(
                                permit.modelsAndLots() ? "passports.permitted-all" : "passports.permitted-items",
                                author.publisher().name(),
                                permit.fields().size()))
                        .stream())
                .toList();
    }

    public List<PassportListService.PassportRow> drafts() {
        if (drafts == null) {
            drafts = passportListService.drafts(0, ListQuery.PAGE_ROWS_MAX);
        }
        return drafts;
    }

    public record PassportLine(PassportListService.PassportRow passport, String completeness) {}

    private List<PassportLine> lines(List<PassportListService.PassportRow> rows) {
        Map<String, Integer> missing = passportListService.missing(rows);
        return rows.stream()
                .map(row -> new PassportLine(
                        row,
                        Optional.ofNullable(missing.get(row.key()))
                                .map(count -> consolePageContext.say("passports.missing-short", count))
                                .orElse("")))
                .toList();
    }

    public String author(PassportListService.PassportRow row) {
        return displayNameLookup.party(new PartyId(row.writtenBy()));
    }
}
