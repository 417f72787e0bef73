package com.jitrace.app.web.console.input;

import com.jitrace.app.text.Texts;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.faces.FacesException;
import jakarta.faces.context.FacesContext;
import jakarta.faces.context.ResponseWriter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.primefaces.PrimeFaces;
import org.primefaces.component.fileupload.FileUpload;

/**
 * The tag {@code j:upload}. The file is sent with a progress bar as soon as it is chosen; the form then carries only a token, and the bean gets a
 * {@link UploadedFormFile}.
 */
public class UploadInput extends FileUpload {
    private static final int MEGABYTES_MAX = 10;

    public UploadInput() {
        setAuto(true);
        setProcess("@this");
    }

    @Override
    public String getLabel() {
        return InputComponentTranslations.current().say("input.choose-file");
    }

    /** Gives inputs.js its limit and texts. */
    @Override
    public void encodeEnd(FacesContext context) throws IOException {
        super.encodeEnd(context);
        Texts texts = InputComponentTranslations.current();
        long megabytes =
                Long.parseLong(Objects.toString(getAttributes().get("megabytesMax"), String.valueOf(MEGABYTES_MAX)));
        ResponseWriter out = context.getResponseWriter();
        out.startElement("p", null);
        out.writeAttribute("id", getClientId(context) + "_status", null);
        out.writeAttribute("role", "status", null);
        out.writeAttribute("data-bytes-max", megabytes << 20, null);
        out.writeAttribute("data-too-large", texts.say("file.too-large", megabytes), null);
        out.writeAttribute("data-failed", texts.say("input.upload-failed"), null);
        out.writeAttribute("data-cancel", texts.say("jobs.cancel"), null);
        out.endElement("p");
    }

    @Override
    public void decode(FacesContext context) {
        setValid(true);
        if (!context.getPartialViewContext().isAjaxRequest()) {
            return;
        }
        try {
            Part part = ((HttpServletRequest) context.getExternalContext().getRequest()).getPart(getClientId(context));
            if (part != null) {
                try (InputStream upload = part.getInputStream()) {
                    PrimeFaces.current()
                            .ajax()
                            .addCallbackParam(
                                    "token",
                                    sentFiles()
                                            .keep(new UploadedFormFile(
                                                    upload, Objects.toString(part.getSubmittedFileName(), ""))));
                }
            }
        } catch (IOException | ServletException e) {
            throw new FacesException("the upload cannot be kept", e);
        }
        context.renderResponse();
    }

    @Override
    public void validate(FacesContext context) {
        if (!token(context).isEmpty() && sentFiles().find(token(context)).isEmpty()) {
            InputComponentTranslations.refuse(context, this, "input.upload-gone");
        }
    }

    @Override
    public void updateModel(FacesContext context) {
        // also null, or a bean that outlives the request would keep the last file
        getValueExpression("value")
                .setValue(
                        context.getELContext(), sentFiles().find(token(context)).orElse(null));
    }

    private String token(FacesContext context) {
        return context.getExternalContext().getRequestParameterMap().getOrDefault(getClientId(context) + "_token", "");
    }

    private static UploadedFormFileStore sentFiles() {
        return CDI.current().select(UploadedFormFileStore.class).get();
    }
}
