package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.resolver.DigitalLinkResolver;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.context.ElectronicLabelAddress;
import com.jitrace.app.goods.context.ElectronicLabelFinder;
import com.jitrace.app.web.template.Templates;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Shows a product's electronic label. It counts nothing and has no marketing, as Regulation (EU) 2021/2117 demands for wine. */
@WebServlet("/label/*")
public class ElectronicLabelServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient DigitalLinkResolver digitalLinkResolver;
    private final transient ElectronicLabelFinder electronicLabelFinder;
    private final transient Templates templates;

    @Inject
    public ElectronicLabelServlet(
            DigitalLinkResolver digitalLinkResolver, ElectronicLabelFinder electronicLabelFinder, Templates templates) {
        this.digitalLinkResolver = digitalLinkResolver;
        this.electronicLabelFinder = electronicLabelFinder;
        this.templates = templates;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setHeader("Vary", "Accept-Language");
        Optional<ElectronicLabelFinder.Editions> label = Optional.ofNullable(request.getPathInfo())
                .flatMap(path -> Gtin.read(path.substring(1)))
                .map(Gtin::value)
                .flatMap(gtin -> digitalLinkResolver
                        .brandOf(gtin)
                        .map(brand -> electronicLabelFinder.find(
                                brand,
                                ElectronicLabelAddress.read(gtin, request::getParameter),
                                ItemServlet.languages(request))))
                .filter(found -> !found.all().isEmpty());
        if (label.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else if (label.get().all().stream().anyMatch(ElectronicLabelFinder.Edition::failed)) {
            response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        } else {
            templates.answer(
                    "label.jte",
                    Map.of("editions", label.get(), "text", ItemServlet.texts(request)),
                    request,
                    response);
        }
    }
}
