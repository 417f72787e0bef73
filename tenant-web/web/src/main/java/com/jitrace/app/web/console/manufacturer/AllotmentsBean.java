package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.CodeAllotmentService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the suppliers' allotments of codes, and sets them. */
@Named
@RequestScoped
public class AllotmentsBean {
    private final CodeAllotmentService codeAllotmentService;

    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private PartyId party = PartyId.NONE;
    private ProductId part = ProductId.NONE;
    private long codes = 1_000;
    private String sources = "";
    private boolean marks;

    @Inject
    AllotmentsBean(CodeAllotmentService codeAllotmentService, CurrentUser user, ConsolePageContext consolePageContext) {
        this.codeAllotmentService = codeAllotmentService;

        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    /** Fills the form with the allotment in the address. */
    @PostConstruct
    void begin() {
        allotments().stream()
                .filter(row -> isChosen(row.party(), row.product()))
                .forEach(row -> {
                    party = row.party();
                    part = row.product();
                    codes = row.granted();
                    sources = sourcesOf(row);
                    marks = row.marks();
                });
    }

    private boolean isChosen(PartyId supplier, ProductId product) {
        return consolePageContext.parameter("grant").equals(supplier.value() + product);
    }

    public String sourcesOf(CodeAllotmentService.Row row) {
        return String.join(", ", row.sources());
    }

    /** An empty field takes approvals back only if it had shown them. */
    private Optional<List<String>> typedSources() {
        return Optional.of(Stream.of(sources.split("[\\s,;，；]+"))
                        .filter(one -> !one.isEmpty())
                        .toList())
                .filter(typed -> !typed.isEmpty() || isChosen(party, part));
    }

    /** Whether the user can grant codes. */
    public boolean isAdmin() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    public List<CodeAllotmentService.Row> allotments() {
        return codeAllotmentService.all();
    }

    public @Nullable String grant() {
        CodeAllotmentService.Outcome outcome = codeAllotmentService.grant(
                party,
                part,
                codes,
                typedSources(),
                Optional.of(marks).filter(ticked -> ticked || isChosen(party, part)));
        if (outcome instanceof CodeAllotmentService.NotGranted not) {
            return consolePageContext.refuse(consolePageContext.say(not.code(), not.argument()));
        }
        CodeAllotmentService.Granted granted = (CodeAllotmentService.Granted) outcome;
        return consolePageContext.go("parts", "part.granted", granted.granted(), granted.drawn());
    }

    public String getParty() {
        return party.value();
    }

    public void setParty(@Nullable String party) {
        this.party = new PartyId(party == null ? "" : party);
    }

    public String getPart() {
        return part.value();
    }

    public void setPart(@Nullable String part) {
        this.part = new ProductId(part == null ? "" : part);
    }

    public long getCodes() {
        return codes;
    }

    public void setCodes(long codes) {
        this.codes = codes;
    }

    public boolean isMarks() {
        return marks;
    }

    public void setMarks(boolean marks) {
        this.marks = marks;
    }

    public String getSources() {
        return sources;
    }

    public void setSources(@Nullable String sources) {
        this.sources = sources == null ? "" : sources;
    }
}
