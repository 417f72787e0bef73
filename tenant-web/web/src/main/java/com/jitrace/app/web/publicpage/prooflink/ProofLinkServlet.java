package com.jitrace.app.web.publicpage.prooflink;

import com.jitrace.app.consumer.ownership.OwnableItemJson;
import com.jitrace.app.consumer.ownership.OwnershipProofService;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.publicpage.ItemServlet;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.template.Templates;
import com.jitrace.chain.merkle.Hash;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Answers a proof link with the item's present state: a page without script, or JSON for marketplaces. */
@WebServlet("/own/*")
public class ProofLinkServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final int FOUR_DIGITS = 10_000;

    private final transient OwnershipProofService ownershipProofService;
    private final transient RandomGenerator random;
    private final transient Templates templates;
    private final long salt;

    @Inject
    public ProofLinkServlet(OwnershipProofService ownershipProofService, RandomGenerator random, Templates templates) {
        this.templates = templates;
        this.ownershipProofService = ownershipProofService;
        this.random = random;
        this.salt = random.nextLong();
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Optional<OwnershipProofService.OpenLink> link = ownershipProofService.find(
                Objects.requireNonNullElse(request.getPathInfo(), "/").substring(1));
        Language language = ItemServlet.chosen(request);
        String digits = Optional.ofNullable(request.getParameter("digits"))
                .filter(given -> given.matches("[0-9]{4}"))
                .orElseGet(() -> String.format(
                        Locale.ROOT,
                        "%04d",
                        ItemServlet.wantsJson(request) ? random.nextInt(FOUR_DIGITS) : digitsOf(request, link)));
        response.setStatus(link.isPresent() ? HttpServletResponse.SC_OK : HttpServletResponse.SC_GONE);
        response.setHeader("Vary", "Accept, Accept-Language");
        if (ItemServlet.wantsJson(request)) {
            JsonObject json = link.map(open -> json(open, digits, language))
                    .orElseGet(JsonFactory::object)
                    .add("open", link.isPresent())
                    .build();
            response.setContentType("application/json");
            response.getOutputStream().write(json.toString().getBytes(StandardCharsets.UTF_8));
            return;
        }
        List<ProofLinkPage> links = link
                .map(open ->
                        new ProofLinkPage(open, new VerdictWording(open.item().verdict(), Texts.in(language)), digits))
                .stream()
                .toList();
        templates.answer("own.jte", Map.of("text", Texts.in(language), "links", links), request, response);
    }

    /** The same for one visitor within the hour, so that a reload does not change the digits that they have told the seller. */
    private int digitsOf(HttpServletRequest request, Optional<OwnershipProofService.OpenLink> link) {
        long hour =
                link.map(open -> Duration.ofMillis(open.item().now()).toHours()).orElse(0L);
        String visitor = salt + " " + hour + " " + request.getPathInfo() + " " + ClientAddress.of(request) + " "
                + request.getHeader("User-Agent");
        return Math.floorMod(
                ByteBuffer.wrap(Hash.over(visitor.getBytes(StandardCharsets.UTF_8))
                                .bytes())
                        .getInt(),
                FOUR_DIGITS);
    }

    private static JsonObjectBuilder json(OwnershipProofService.OpenLink link, String digits, Language language) {
        JsonObjectBuilder json = OwnableItemJson.of(link.item(), language)
                .add("for", link.request().subject())
                .add("notAfter", link.request().notAfter())
                .add("sig", link.request().sig())
                .add("digits", digits);
        link.answeredAgo(digits).ifPresent(seconds -> json.add("answeredSecondsAgo", seconds.longValue()));
        return json;
    }
}
