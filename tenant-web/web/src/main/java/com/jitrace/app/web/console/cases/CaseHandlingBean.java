package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.casework.CaseworkService;
import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.input.UploadedFormFile;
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
public class CaseHandlingBean {
    private final CaseworkService caseworkService;
    private final AlertCasePage alertCasePage;
    private final CurrentUser user;
    private @Nullable UploadedFormFile photo;
    private String colleague = "";
    private String note = "";
    private String caption = "";
    private String reference = "";

    @Inject
    CaseHandlingBean(CaseworkService caseworkService, AlertCasePage alertCasePage, CurrentUser user) {
        this.caseworkService = caseworkService;
        this.alertCasePage = alertCasePage;
        this.user = user;
    }

    public List<SignedInUser> colleagues() {
        return caseworkService.colleagues();
    }

    public @Nullable String take() {
        return alertCasePage.after(
                caseworkService.assign(alertCasePage.id(), user.required().accountId()), "case.taken");
    }

    public boolean isMine() {
        return alertCasePage.alert().assignee().equals(user.required().accountId());
    }

    public @Nullable String assign() {
        return alertCasePage.after(caseworkService.assign(alertCasePage.id(), colleague), "case.saved");
    }

    public @Nullable String addNote() {
        return alertCasePage.after(caseworkService.note(alertCasePage.id(), note), "case.saved");
    }

    public @Nullable String attach() {
        return alertCasePage.after(caseworkService.attach(alertCasePage.id(), reference), "case.saved");
    }

    public @Nullable String addPhoto() throws IOException {
        try (InputStream upload = photo == null ? InputStream.nullInputStream() : photo.getInputStream()) {
            return alertCasePage.after(
                    caseworkService.addPhoto(
                            alertCasePage.id(), upload.readNBytes(PictureService.UPLOAD_BYTES_MAX + 1), caption),
                    "case.saved");
        }
    }

    public @Nullable UploadedFormFile getPhoto() {
        return photo;
    }

    public void setPhoto(@Nullable UploadedFormFile photo) {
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
