package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.supply.part.SpecificationService;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationDocument;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Manages the drawings and documents of the part number in the address; each change creates a version of its specification. */
@Named
@RequestScoped
public class PartFilesBean {
    private final SpecificationService specificationService;
    private final PartFileService partFileService;
    private final ConsolePageContext consolePageContext;

    private String title = "";
    private String kind = SpecificationDocument.Kind.DRAWING.name();
    private @Nullable UploadedFormFile file;
    private @Nullable Optional<SpecificationService.Row> row;
    private @Nullable List<Row> rows;

    @Inject
    PartFilesBean(
            SpecificationService specificationService,
            PartFileService partFileService,
            ConsolePageContext consolePageContext) {
        this.specificationService = specificationService;
        this.partFileService = partFileService;
        this.consolePageContext = consolePageContext;
    }

    /**
     * A drawing or document.
     *
     * @param address for the download, or "" when it was not uploaded here; the page then shows its hash
     */
    public record Row(String title, String kind, String sha256, String address) {}

    private Optional<SpecificationService.Row> row() {
        if (row == null) {
            row = specificationService.find(new ProductId(consolePageContext.parameter("id")));
        }
        return row;
    }

    public boolean isShown() {
        return row().isPresent();
    }

    public String part() {
        return row().map(found -> found.product().name()).orElse("");
    }

    /** Product id of the part number. */
    public ProductId getId() {
        return row().map(found -> found.product().id()).orElse(ProductId.NONE);
    }

    private List<SpecificationDocument> attachments() {
        return row().map(found -> found.specification().specification().attachments())
                .orElse(List.of());
    }

    public List<Row> rows() {
        if (rows == null) {
            rows = attachments().stream()
                    .map(one -> new Row(
                            one.title(),
                            consolePageContext.say("part.file." + one.kind().name()),
                            one.sha256(),
                            partFileService.find(one.sha256()).isPresent()
                                    ? "/console/partfile?hash=" + one.sha256()
                                    : ""))
                    .toList();
        }
        return rows;
    }

    public List<SelectItem> kinds() {
        return Arrays.stream(SpecificationDocument.Kind.values())
                .map(one -> new SelectItem(one.name(), consolePageContext.say("part.file." + one.name())))
                .toList();
    }

    /** Uploads the chosen file and adds it to the next version of the specification. */
    public @Nullable String add() {
        UploadedFormFile chosen = file;
        if (chosen == null || chosen.getSize() == 0) {
            return consolePageContext.refuse(consolePageContext.say("product.no-file"));
        } else if (title.isBlank() || title.length() > SpecificationDocument.TITLE_CHARACTERS_MAX) {
            return consolePageContext.refuse(
                    consolePageContext.say("part.file-title-bad", SpecificationDocument.TITLE_CHARACTERS_MAX));
        } else if (attachments().size() >= Specification.ATTACHMENTS_MAX) {
            return consolePageContext.refuse(consolePageContext.say("part.files-many", Specification.ATTACHMENTS_MAX));
        }
        MediaUploadService.Taking outcome = take(chosen);
        if (outcome instanceof MediaUploadService.NotTaken why) {
            return consolePageContext.refuse(consolePageContext.say(why.reason(), why.megabytesMax()));
        }
        String hash = ((MediaUploadService.Taken) outcome).hash();
        if (attachments().stream().anyMatch(one -> one.sha256().equals(hash))) {
            return consolePageContext.refuse(consolePageContext.say("product.file-twice"));
        }
        List<SpecificationDocument> next = new ArrayList<>(attachments());
        next.add(new SpecificationDocument(
                SpecificationDocument.Kind.named(kind).orElse(SpecificationDocument.Kind.DOCUMENT),
                title.strip(),
                hash));
        return save(next);
    }

    private MediaUploadService.Taking take(UploadedFormFile chosen) {
        try (InputStream in = chosen.getInputStream()) {
            return partFileService.take(in);
        } catch (IOException e) {
            throw new UncheckedIOException("an upload cannot be read", e);
        }
    }

    public @Nullable String remove(String hash) {
        return save(
                attachments().stream().filter(one -> !one.sha256().equals(hash)).toList());
    }

    private @Nullable String save(List<SpecificationDocument> next) {
        Optional<SpecificationService.Row> found = row();
        if (found.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("part.unknown"));
        }
        Specification now = found.get().specification().specification();
        SpecificationService.Outcome outcome = specificationService.specify(
                getId(), found.get().number().tracing(), new Specification(now.characteristics(), next));
        return outcome instanceof SpecificationService.Specified specified
                ? consolePageContext.go("parts", "part.specified", specified.version()) + "&id=" + getId()
                : consolePageContext.refuse(consolePageContext.say("part.unknown"));
    }

    public String getTitle() {
        return title;
    }

    public void setTitle(@Nullable String title) {
        this.title = title == null ? "" : title;
    }

    public String getKind() {
        return kind;
    }

    public void setKind(@Nullable String kind) {
        this.kind = kind == null ? "" : kind;
    }

    public @Nullable UploadedFormFile getFile() {
        return file;
    }

    public void setFile(@Nullable UploadedFormFile file) {
        this.file = file;
    }
}
