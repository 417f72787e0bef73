package com.jitrace.app.web.console.attachment;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.attachment.AttachmentAccess;
import com.jitrace.app.supply.attachment.AttachmentReader;
import com.jitrace.app.supply.attachment.AttachmentTargetBrand;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The brands, kinds and suppliers that the page of files offers. */
@Named
@RequestScoped
public class AttachmentChoices {
    private @Nullable List<AttachmentTargetBrand> scopes;

    private final AttachmentAccess access;
    private final AttachmentReader attachmentReader;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    AttachmentChoices(
            AttachmentAccess access,
            AttachmentReader attachmentReader,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.access = access;
        this.attachmentReader = attachmentReader;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<AttachmentTargetBrand> scopes() {
        if (scopes == null) {
            scopes = access.scopes();
        }
        return scopes;
    }

    /** The one that the address names, or else the first. */
    private Optional<AttachmentTargetBrand> chosen() {
        return scopes().stream()
                .filter(scope -> scope.party().id().value().equals(pageAddress.text("party")))
                .findFirst()
                .or(() -> scopes().stream().findFirst());
    }

    /** "" for a supplier without customers. */
    public PartyId party() {
        return chosen().map(scope -> scope.party().id()).orElse(PartyId.NONE);
    }

    String code() {
        return pageAddress.text("code");
    }

    public boolean isOwn() {
        return chosen().filter(AttachmentTargetBrand::isOwn).isPresent();
    }

    /** None of several is chosen at first, because a file of the wrong kind may become public. */
    public List<SelectItem> kinds() {
        List<SelectItem> kinds = chosen().stream()
                .flatMap(scope -> scope.kinds().open().stream()
                        .map(id -> new SelectItem(
                                id,
                                scope.kinds()
                                        .label(id)
                                        .in(consolePageContext.text().language()))))
                .toList();
        return kinds.size() == 1
                ? kinds
                : Stream.concat(Stream.of(new SelectItem("", consolePageContext.say("console.choose"))), kinds.stream())
                        .toList();
    }

    public List<SelectItem> makers() {
        return attachmentReader.makers().entrySet().stream()
                .map(maker -> new SelectItem(maker.getKey().value(), maker.getValue()))
                .toList();
    }
}
