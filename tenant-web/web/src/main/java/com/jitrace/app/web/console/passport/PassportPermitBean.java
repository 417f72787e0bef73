package com.jitrace.app.web.console.passport;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.passport.author.PassportWritePermit;
import com.jitrace.app.passport.author.PassportWritePermitService;
import com.jitrace.app.passport.writing.PassportService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.spi.PassportField;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lets an administrator choose the chapters of the passport that a partner may write. */
@Named
@RequestScoped
public class PassportPermitBean {
    private String party = "";
    private boolean modelsAndLots;
    private @Nullable List<PassportWritePermit> permits;

    /** @param id the pack and the chapter */
    public record OfferedChapter(String id, String title, String pack, List<String> fields) {}

    private final PassportWritePermitService passportWritePermitService;
    private final PassportService passportService;
    private final DisplayNameLookup displayNameLookup;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    PassportPermitBean(
            PassportWritePermitService passportWritePermitService,
            PassportService passportService,
            DisplayNameLookup displayNameLookup,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.passportWritePermitService = passportWritePermitService;
        this.passportService = passportService;
        this.displayNameLookup = displayNameLookup;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<PassportWritePermit> permits() {
        if (permits == null) {
            permits = passportWritePermitService.all();
        }
        return permits;
    }

    public String partner(PassportWritePermit permit) {
        return displayNameLookup.party(permit.party());
    }

    /** The chapters in which it has fields. */
    public String scope(PassportWritePermit permit) {
        return chapters().stream()
                .filter(one -> one.pack().equals(permit.pack()) && !Collections.disjoint(one.fields(), permit.fields()))
                .map(one -> one.title() + " ("
                        + one.fields().stream()
                                .filter(permit.fields()::contains)
                                .count() + "/" + one.fields().size() + ")")
                .collect(Collectors.joining(", "));
    }

    public List<OfferedChapter> chapters() {
        return passportService.types().stream()
                .flatMap(declared -> declared.type().chapters().stream()
                        .map(chapter -> new OfferedChapter(
                                declared.pack().id() + "-" + chapter.titleKey(),
                                declared.words(chapter.titleKey())
                                        .in(consolePageContext.text().language()),
                                declared.pack().id(),
                                chapter.fields().stream().map(PassportField::id).toList())))
                .toList();
    }

    public boolean isTicked(OfferedChapter chapter) {
        return pageAddress.texts("chapter").contains(chapter.id());
    }

    public @Nullable String save() {
        List<OfferedChapter> ticked = chapters().stream().filter(this::isTicked).toList();
        return ticked.stream().map(OfferedChapter::pack).distinct().count() != 1
                ? consolePageContext.refuse(consolePageContext.say("passports.permit-chapters"))
                : store(new PassportWritePermit(
                        new PartyId(party),
                        ticked.getFirst().pack(),
                        ticked.stream().flatMap(one -> one.fields().stream()).toList(),
                        modelsAndLots));
    }

    public @Nullable String endPermit(String partner) {
        return store(new PassportWritePermit(new PartyId(partner), "", List.of(), false));
    }

    private @Nullable String store(PassportWritePermit permit) {
        List<FieldFault> faults = passportWritePermitService.permit(permit);
        return faults.isEmpty()
                ? consolePageContext.go("passportkeys", "passports.permit-saved")
                : consolePageContext.refuse(faults.getFirst().in(consolePageContext.text()));
    }

    public String getParty() {
        return party;
    }

    public void setParty(@Nullable String party) {
        this.party = party == null ? "" : party.strip();
    }

    public boolean isModelsAndLots() {
        return modelsAndLots;
    }

    public void setModelsAndLots(boolean modelsAndLots) {
        this.modelsAndLots = modelsAndLots;
    }
}
