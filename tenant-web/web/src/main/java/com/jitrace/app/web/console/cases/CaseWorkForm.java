package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.casework.WorkingOnCases;
import com.jitrace.app.goods.media.Pictures;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.web.console.input.SentFile;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Assigns a case, and adds notes, photos and reports to it. */
@Named
@RequestScoped
public class CaseWorkForm {
    private final WorkingOnCases working;
    private final CasePage page;
    private final CurrentUser user;
    private @Nullable SentFile photo;
    private String colleague = "";
    private String note = "";
    private String caption = "";
    private String reference = "";

    @Inject
    CaseWorkForm(WorkingOnCases working, CasePage page, CurrentUser user) {
        this.working = working;
        this.page = page;
        this.user = user;
    }

    public List<SignedIn> colleagues() {
        return working.colleagues();
    }

    public @Nullable String take() {
        return page.after(working.assign(page.id(), user.required().accountId()), "case.taken");
    }

    public boolean isMine() {
        return page.alert().assignee().equals(user.required().accountId());
    }

    public @Nullable String assign() {
        return page.after(working.assign(page.id(), colleague), "case.saved");
    }

    public @Nullable String addNote() {
        return page.after(working.note(page.id(), note), "case.saved");
    }

    public @Nullable String attach() {
        return page.after(working.attach(page.id(), reference), "case.saved");
    }

    public @Nullable String addPhoto() throws IOException {
        try (InputStream upload = photo == null ? InputStream.nullInputStream() : photo.getInputStream()) {
            return page.after(
                    working.addPhoto(page.id(), upload.readNBytes(Pictures.UPLOAD_BYTES_MAX + 1), caption),
                    "case.saved");
        }
    }

    public @Nullable SentFile getPhoto() {
        return photo;
    }

    public void setPhoto(@Nullable SentFile photo) {
        this.photo = photo;
    }

    public String getColleague() {
        return colleague;
    }

    public void setColleague(@Nullable String colleague) {
        this.colleague = Objects.requireNonNullElse(colleague, "");
    }

    public String getNote() {
        return note;
    }

    public void setNote(@Nullable String note) {
        this.note = Objects.requireNonNullElse(note, "");
    }

    public String getCaption() {
        return caption;
    }

    public void setCaption(@Nullable String caption) {
        this.caption = Objects.requireNonNullElse(caption, "");
    }

    public String getReference() {
        return reference;
    }

    public void setReference(@Nullable String reference) {
        this.reference = Objects.requireNonNullElse(reference, "");
    }
}
