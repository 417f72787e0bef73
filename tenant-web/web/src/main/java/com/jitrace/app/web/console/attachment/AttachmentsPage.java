package com.jitrace.app.web.console.attachment;

import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.attachment.AttachmentReader;
import com.jitrace.app.supply.attachment.AttachmentRow;
import com.jitrace.app.supply.attachment.AttachmentService;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Lists, attaches and withdraws files, for the brand of {@code ?party=}. Other pages lead here with {@code code} in the address. */
@Named
@RequestScoped
public class AttachmentsPage {
    private final AttachmentForm form = new AttachmentForm();

    private final AttachmentService attachmentService;
    private final AttachmentReader attachmentReader;
    private final AttachmentChoices choices;
    private final MediaUploadService mediaUploadService;
    private final ConsolePageContext consolePageContext;

    @Inject
    AttachmentsPage(
            AttachmentService attachmentService,
            AttachmentReader attachmentReader,
            AttachmentChoices choices,
            MediaUploadService mediaUploadService,
            ConsolePageContext consolePageContext) {
        this.attachmentService = attachmentService;
        this.attachmentReader = attachmentReader;
        this.choices = choices;
        this.mediaUploadService = mediaUploadService;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        form.setCodes(choices.code());
    }

    public DatabasePagedListSource<AttachmentRow> rows() {
        PartyId party = choices.party();
        return query -> attachmentReader.page(party, query);
    }

    /** The file is stored first, so that a refused form does not lose it. */
    public @Nullable String attach() throws IOException {
        UploadedFormFile file = form.getFile();
        if (file != null) {
            try (InputStream in = file.getInputStream()) {
                switch (mediaUploadService.takeDocument(in)) {
                    case MediaUploadService.Taken taken -> form.keep(taken.hash(), file.getName());
                    case MediaUploadService.NotTaken why -> {
                        return consolePageContext.refuseAt(
                                "document", consolePageContext.say(why.reason(), why.megabytesMax()));
                    }
                }
            }
        }
        if (form.getKind().isEmpty()) {
            return consolePageContext.refuseAt("kind", consolePageContext.say("attachment.no-kind"));
        } else if (form.getHash().isEmpty()) {
            return consolePageContext.refuseAt("document", consolePageContext.say("products.no-file"));
        } else if (!form.namesOneSubject()) {
            return consolePageContext.refuseAt("codes", consolePageContext.say("attachment.no-subject"));
        }
        return tell(attachmentService.attach(choices.party(), form.request()));
    }

    private @Nullable String tell(SaveResult outcome) {
        return switch (outcome) {
            case SaveResult.Stored stored ->
                consolePageContext.go(
                        "attachments?party=" + choices.party(),
                        stored.added() > 0 ? "attachment.attached" : "attachment.known");
            case SaveResult.NotStored not ->
                consolePageContext.refuse(not.faults().getFirst().in(consolePageContext.text()));
        };
    }

    public @Nullable String withdraw(String id) {
        return attachmentService.withdraw(id)
                ? consolePageContext.go("attachments", "attachment.withdrawn")
                : consolePageContext.refuse(consolePageContext.say("attachment.gone"));
    }

    public AttachmentForm getForm() {
        return form;
    }
}
