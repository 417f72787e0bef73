package com.jitrace.app.web.console.passport;

import com.jitrace.app.passport.author.PassportPermit;
import com.jitrace.app.passport.author.PermittingPassportValues;
import com.jitrace.app.passport.writing.WritingPassports;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.insight.TraceNames;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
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
public class PassportPermitForm {
    private String party = "";
    private boolean modelsAndLots;
    private @Nullable List<PassportPermit> permits;

    /** @param id the pack and the chapter */
    public record OfferedChapter(String id, String title, String pack, List<String> fields) {}

    private final PermittingPassportValues permitting;
    private final WritingPassports writing;
    private final TraceNames names;
    private final Here here;
    private final Shell shell;

    @Inject
    PassportPermitForm(
            PermittingPassportValues permitting, WritingPassports writing, TraceNames names, Here here, Shell shell) {
        this.permitting = permitting;
        this.writing = writing;
        this.names = names;
        this.here = here;
        this.shell = shell;
    }

    public List<PassportPermit> permits() {
        if (permits == null) {
            permits = permitting.all();
        }
        return permits;
    }

    public String partner(PassportPermit permit) {
        return names.party(permit.party());
    }

    /** The chapters in which it has fields. */
    public String scope(PassportPermit permit) {
        return chapters().stream()
                .filter(one -> one.pack().equals(permit.pack()) && !Collections.disjoint(one.fields(), permit.fields()))
                .map(one -> one.title() + " ("
                        + one.fields().stream()
                                .filter(permit.fields()::contains)
                                .count() + "/" + one.fields().size() + ")")
                .collect(Collectors.joining(", "));
    }

    public List<OfferedChapter> chapters() {
        return writing.types().stream()
                .flatMap(declared -> declared.type().chapters().stream()
                        .map(chapter -> new OfferedChapter(
                                declared.pack().id() + "-" + chapter.titleKey(),
                                declared.words(chapter.titleKey())
                                        .in(shell.text().language()),
                                declared.pack().id(),
                                chapter.fields().stream().map(PassportField::id).toList())))
                .toList();
    }

    public boolean isTicked(OfferedChapter chapter) {
        return here.texts("chapter").contains(chapter.id());
    }

    public @Nullable String save() {
        List<OfferedChapter> ticked = chapters().stream().filter(this::isTicked).toList();
        return ticked.stream().map(OfferedChapter::pack).distinct().count() != 1
                ? shell.refuse(shell.say("passports.permit-chapters"))
                : store(new PassportPermit(
                        party,
                        ticked.getFirst().pack(),
                        ticked.stream().flatMap(one -> one.fields().stream()).toList(),
                        modelsAndLots));
    }

    public @Nullable String endPermit(String partner) {
        return store(new PassportPermit(partner, "", List.of(), false));
    }

    private @Nullable String store(PassportPermit permit) {
        List<FieldFault> faults = permitting.permit(permit);
        return faults.isEmpty()
                ? shell.go("passportkeys", "passports.permit-saved")
                : shell.refuse(faults.getFirst().in(shell.text()));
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
