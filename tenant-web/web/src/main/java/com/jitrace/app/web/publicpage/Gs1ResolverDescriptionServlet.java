package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.resolver.LinkSet;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.json.JsonFactory;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Describes the abilities of this resolver (GS1-Conformant resolver standard: resolver description file). */
@WebServlet("/.well-known/gs1resolver")
public class Gs1ResolverDescriptionServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final int NO_CONTENT = 204;

    private final transient BaseUrl base;

    @Inject
    public Gs1ResolverDescriptionServlet(BaseUrl base) {
        this.base = base;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        byte[] body = description().toString().getBytes(StandardCharsets.UTF_8);
        DigitalLinkResponses.allowOthers(response);
        response.setContentType("application/json");
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    @Override
    protected void doOptions(HttpServletRequest request, HttpServletResponse response) {
        options(response);
    }

    /** Allows scripts of other sites to send GET requests only. */
    static void options(HttpServletResponse response) {
        DigitalLinkResponses.allowOthers(response);
        response.setHeader("Access-Control-Allow-Methods", "GET, HEAD, OPTIONS");
        response.setHeader("Access-Control-Allow-Headers", "Accept, Accept-Language");
        response.setHeader("Allow", "GET, HEAD, OPTIONS");
        response.setStatus(NO_CONTENT);
    }

    private JsonObject description() {
        return JsonFactory.object()
                .add("name", "JiTrace")
                .add("resolverRoot", base.value())
                .add("supportedPrimaryKeys", JsonFactory.array().add("01"))
                .add(
                        "supportedLinkType",
                        JsonFactory.array()
                                .add(JsonFactory.object()
                                        .add("namespace", LinkSet.VOCABULARY)
                                        .add("prefix", "gs1:")
                                        .add("profile", LinkSet.VOCABULARY + "?show=linktypes")))
                .add("linkTypeDefaultCanBeLinkset", false)
                .add("jsonLdContextLocation", base + "/static/linkset-context.jsonld")
                .add("contact", JsonFactory.object().add("fn", "JiTrace"))
                .build();
    }
}
