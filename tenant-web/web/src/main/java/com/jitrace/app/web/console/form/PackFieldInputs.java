package com.jitrace.app.web.console.form;

import com.jitrace.app.extension.PackField;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.web.console.input.UploadedFormFile;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The inputs of {@code pack-fields.xhtml}. Packs decide which there are, so they are plain parameters: a prefix, a colon and the field's name. */
@Named
@RequestScoped
public class PackFieldInputs {
    private final ConsolePageContext consolePageContext;
    private final MediaUploadService mediaUploadService;

    @Inject
    PackFieldInputs(ConsolePageContext consolePageContext, MediaUploadService mediaUploadService) {
        this.mediaUploadService = mediaUploadService;
        this.consolePageContext = consolePageContext;
    }

    /** The sent values by {@code pack.attribute}, with the empty ones. */
    public static Map<String, String> sent(String prefix) {
        String start = "pack-" + prefix + ":";
        FacesContext context = FacesContext.getCurrentInstance();
        Map<String, String> all = new HashMap<>(context.getExternalContext().getRequestParameterMap());
        context.getAttributes().forEach((name, value) -> {
            if (value instanceof MediaUploadService.Taken file) {
                all.put(name.toString(), file.hash());
            }
        });
        return all.entrySet().stream()
                .filter(one -> one.getKey().startsWith(start))
                .collect(Collectors.toMap(
                        one -> one.getKey().substring(start.length()),
                        one -> one.getValue().strip()));
    }

    /** The target of a file field's upload. The file is stored at once, and its hash takes the place of the sent value. */
    public final class FileInput {
        private final String parameter;

        FileInput(String parameter) {
            this.parameter = parameter;
        }

        public @Nullable UploadedFormFile getSent() {
            return null;
        }

        public void setSent(@Nullable UploadedFormFile sent) throws IOException {
            if (sent == null) {
                return;
            }
            FacesContext context = FacesContext.getCurrentInstance();
            try (InputStream in = sent.getInputStream()) {
                switch (mediaUploadService.takeDocument(in)) {
                    case MediaUploadService.Taken file ->
                        context.getAttributes().put(parameter, file);
                    case MediaUploadService.NotTaken why -> {
                        consolePageContext.refuse(consolePageContext.say(why.reason(), why.megabytesMax()));
                        // the step must not be recorded without it
                        context.renderResponse();
                    }
                }
            }
        }
    }

    public FileInput file(String prefix, String name) {
        return new FileInput("pack-" + prefix + ":" + name);
    }

    public List<PackAttributeInput> forms(List<PackField> fields) {
        return PackAttributeInput.of(fields, consolePageContext.locale());
    }

    /** What was sent, or else what is stored. */
    public String value(String prefix, String name, @Nullable Map<String, String> stored) {
        return sent(prefix).getOrDefault(name, stored == null ? "" : stored.getOrDefault(name, ""));
    }
}
