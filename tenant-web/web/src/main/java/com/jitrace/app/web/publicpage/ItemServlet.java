package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.consumer.resolver.DigitalLink;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.governance.branddomain.ServedDomainCache;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.address.GeolocationSources;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.JDBCException;

/** Answers requests for the address of a printed code: browsers get a page, API clients the verdict as JSON. */
@WebServlet({"/01/*", "/c/*"})
public class ItemServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient ScanVerdictService scanVerdictService;
    private final transient ItemPageBuilder itemPageBuilder;
    private final transient HiddenCodeForm hiddenCodeForm;
    private final transient BaseUrl baseUrl;
    private final transient DigitalLinkResponses digitalLinkResponses;
    private final transient ProofOfWorkGuard proofOfWorkGuard;
    private final transient VerdictJsonAnswers verdictJsonAnswers;

    @Inject
    public ItemServlet(
            ScanVerdictService scanVerdictService,
            HiddenCodeForm hiddenCodeForm,
            ItemPageBuilder itemPageBuilder,
            BaseUrl baseUrl,
            DigitalLinkResponses digitalLinkResponses,
            ProofOfWorkGuard proofOfWorkGuard,
            VerdictJsonAnswers verdictJsonAnswers) {
        this.scanVerdictService = scanVerdictService;
        this.itemPageBuilder = itemPageBuilder;
        this.hiddenCodeForm = hiddenCodeForm;
        this.baseUrl = baseUrl;
        this.digitalLinkResponses = digitalLinkResponses;
        this.proofOfWorkGuard = proofOfWorkGuard;
        this.verdictJsonAnswers = verdictJsonAnswers;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        response.setHeader("Vary", "Accept, Accept-Language");
        if (request.getRequestURI().startsWith("/01/") && isAnsweredAsLink(request, response)) {
            return;
        }
        Optional<ItemPageAddress> address = ItemPageAddress.ofPath(request.getRequestURI());
        if (address.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        if (wantsJson(request)) {
            verdictJsonAnswers.answer(request, response, address.get());
            return;
        }
        BaseUrl site = BrandDomainFilter.domainOf(request)
                .map(ServedDomainCache.ServedDomain::address)
                .orElse(baseUrl);
        ItemPageParameters asked =
                ItemPageParameters.of(address.get(), site.value(), texts(request), request::getParameter);
        Optional<String> moved = afterTap(asked, request).or(new ConsumerPlaceForm(asked, "")::onlyOne);
        if (moved.isPresent()) {
            // the address of the page, which a consumer may share, then has neither a tap nor a typed text
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader("Location", moved.get());
            return;
        }
        show(asked, request, response);
    }

    /** The page's address with a receipt in place of the message of an NFC tag, which a reload would use a second time. */
    private Optional<String> afterTap(ItemPageParameters asked, HttpServletRequest request) {
        String data = request.getParameter("e");
        String mac = request.getParameter("c");
        if (data == null || mac == null || !request.getMethod().equals("GET")) {
            return Optional.empty();
        }
        String receipt = scanVerdictService.redeemTap(asked.address().serial(), data, mac, visit(request));
        return receipt.isEmpty() ? Optional.empty() : Optional.of(asked.link("tap=" + receipt));
    }

    static CheckVisitorData visit(HttpServletRequest request) {
        return CheckVisitorData.of(request.getMethod(), ClientAddress.of(request), request::getHeader)
                .withGuess(GeolocationSources.guess(request))
                .withTap(ItemPageParameters.tapIn(request::getParameter))
                .withBrowser(HiddenCodeCookies.browserSecret(request));
    }

    private void show(ItemPageParameters asked, HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        CheckVisitorData visit = visit(request);
        ItemPageAddress address = asked.address();
        Verdict verdict = scanVerdictService.check(address.gtin(), address.serial(), asked.location(), visit);
        if (verdict.state() == VerdictState.UNKNOWN
                && !verdict.isGuessable()
                && proofOfWorkGuard.turnedAway(request, response, address)) {
            return;
        }
        if (isOfLinkedLabel(verdict, address)) {
            // the page checks its proof against its address, and the chain knows only the item's own code
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader(
                    "Location",
                    new ItemPageAddress(address.gtin(), verdict.code()).path()
                            + (request.getQueryString() == null ? "" : "?" + request.getQueryString()));
            return;
        }
        if (verdict.isOpenedByOthers() && !verdict.isOpenedByOthersThanAt("")) {
            // the scan of the cap could not be counted, because only the place tells this stranger from a guest
            HiddenCodeCookies.scanned(request, verdict.code())
                    .ifPresent(
                            hiddenCode -> hiddenCodeForm.noteScan(verdict.code(), hiddenCode, asked.location(), visit));
        }
        ItemPage page = page(verdict, asked, request);
        if (page.state().equals(VerdictState.UNAVAILABLE.name())) {
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            response.setIntHeader("Retry-After", NoFreeSlotException.RETRY_AFTER_SECONDS);
        }
        // lets the browser load the picture while it still reads the page, because it is the largest element of the
        // first screen
        page.firstPicture()
                .ifPresent(picture -> response.addHeader("Link", "<" + picture + ">; rel=\"preload\"; as=\"image\""));
        itemPageBuilder.answer(page, request, response);
    }

    private static boolean isOfLinkedLabel(Verdict verdict, ItemPageAddress address) {
        return verdict.item()
                .filter(item -> !Code.read(address.serial()).equals(Optional.of(item.code())))
                .filter(item -> !address.serial().equals(verdict.serial()))
                .isPresent();
    }

    private ItemPage page(Verdict verdict, ItemPageParameters asked, HttpServletRequest request) {
        try {
            return itemPageBuilder.page(verdict, asked, request);
        } catch (JDBCException e) {
            log("a page is answered without the database: " + e.getSQLException());
            return itemPageBuilder.page(scanVerdictService.withoutDatabase(verdict), asked, request);
        }
    }

    /** Answers addresses that are no valid GS1 Digital Link with status 400; a browser also gets the page of a mistyped or unknown code. */
    private boolean isAnsweredAsLink(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String query = Optional.ofNullable(request.getQueryString()).orElse("");
        DigitalLink.Reading reading = DigitalLink.ofRequest(request.getRequestURI(), query);
        if (reading instanceof DigitalLink.Read read) {
            digitalLinkResponses.announce(response, read.link());
            return digitalLinkResponses.answer(request, response, read.link());
        }
        boolean person = header(request, "Accept").contains("text/html");
        if (person && ItemPageAddress.ofPath(request.getRequestURI()).isPresent()) {
            response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
            return false;
        } else if (person) {
            response.sendError(HttpServletResponse.SC_BAD_REQUEST);
        } else {
            String why = ((DigitalLink.NotRead) reading).why();
            DigitalLinkResponses.problem(response, new Problem(400, "DIGITAL_LINK", "No GS1 Digital Link", why));
        }
        return true;
    }

    @Override
    protected void doOptions(HttpServletRequest request, HttpServletResponse response) {
        Gs1ResolverDescriptionServlet.options(response);
    }

    private static String header(HttpServletRequest request, String name) {
        return Optional.ofNullable(request.getHeader(name)).orElse("");
    }

    public static Language chosen(HttpServletRequest request) {
        return texts(request).language();
    }

    /** For public pages that only the console's languages have. */
    public static Texts consoleTexts(HttpServletRequest request) {
        return Texts.in(Language.named(chosen(request).tag()).orElse(Language.ENGLISH));
    }

    public static Texts texts(HttpServletRequest request) {
        return Texts.forConsumer(
                Optional.ofNullable(request.getParameter("lang")),
                Optional.ofNullable(request.getHeader("Accept-Language")));
    }

    /** All that the reader asks for, best first; a pack may have more than the page. */
    static List<Locale> languages(HttpServletRequest request) {
        return Stream.concat(
                        Optional.ofNullable(request.getParameter("lang"))
                                .map(tag -> Locale.forLanguageTag(tag.replace('_', '-')))
                                .stream(),
                        Language.acceptedTags(header(request, "Accept-Language"))
                                .filter(tag -> !tag.equals("*"))
                                .map(Locale::forLanguageTag))
                .toList();
    }

    public static boolean wantsJson(HttpServletRequest request) {
        String accept = header(request, "Accept");
        return "json".equals(request.getParameter("format"))
                || (accept.contains("application/json") && !accept.contains("text/html"));
    }
}
