package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.HiddenCodeUrl;
import com.jitrace.app.goods.code.ScannedLabelText;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;

/**
 * Answers the link under a seal, and the form in which a buyer uses an item's hidden code. The link only moves its hidden code into a cookie and leads
 * to the item's page, because messengers fetch links for their previews.
 */
@WebServlet({"/h/*", "/voucher/*"})
public class HiddenCodeServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    private final transient OwnableItemFinder ownableItemFinder;
    private final transient CodeLookup codeLookup;
    private final transient HiddenCodeForm form;
    private final transient HiddenCodeCookies cookies;
    private final transient ProofOfWorkGuard proofOfWorkGuard;
    private final transient ItemPageBuilder itemPageBuilder;

    @Inject
    public HiddenCodeServlet(
            OwnableItemFinder ownableItemFinder,
            CodeLookup codeLookup,
            HiddenCodeForm form,
            HiddenCodeCookies cookies,
            ProofOfWorkGuard proofOfWorkGuard,
            ItemPageBuilder itemPageBuilder) {
        this.ownableItemFinder = ownableItemFinder;
        this.codeLookup = codeLookup;
        this.form = form;
        this.cookies = cookies;
        this.proofOfWorkGuard = proofOfWorkGuard;
        this.itemPageBuilder = itemPageBuilder;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<HiddenCodeUrl> link = HiddenCodeUrl.read(request.getRequestURI());
        if (link.isPresent()) {
            follow(link.get(), request, response);
            return;
        }
        Optional<ItemPageAddress> address = address(request.getRequestURI());
        if (address.isPresent() && request.getParameter("claim") != null) {
            leadToRegistration(address.get(), request, response);
            return;
        }
        Optional<OwnableItem> item = find(request, response);
        if (item.isPresent()) {
            if (item.get().verdict().standing().seal().isIntact()) {
                cookies.prepareBrowser(request, response);
            }
            show(
                    item.get().verdict().seenIn(HiddenCodeCookies.browserSecret(request)),
                    HiddenCodeForm.Attempt.NONE,
                    request,
                    response);
        }
    }

    /** The app may be on another host, where the cookie is not. The hidden code follows {@code #}, so it is in no request. */
    private static void leadToRegistration(
            ItemPageAddress item, HttpServletRequest request, HttpServletResponse response) {
        redirect(
                response,
                OwnerAppLinks.link(ItemServlet.chosen(request), "claim", item.encodedSerial())
                        + HiddenCodeCookies.scanned(request, item.serial())
                                .map(hiddenCode -> "//" + hiddenCode.reveal())
                                .orElse(""));
    }

    /** The answer is the same for any code, so that it helps nobody to guess one. */
    private void follow(HiddenCodeUrl link, HttpServletRequest request, HttpServletResponse response) {
        form.noteScan(link.code().value(), link.hiddenCode(), CheckLocation.NONE, ItemServlet.visit(request));
        cookies.keep(link, request, response);
        cookies.prepareBrowser(request, response);
        String language = request.getParameter("lang") == null
                ? ""
                : "?lang=" + ItemServlet.chosen(request).tag();
        redirect(response, new ItemPageAddress(Optional.empty(), link.code().value()).path() + language);
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<OwnableItem> item = find(request, response);
        if (item.isEmpty()) {
            return;
        }
        Verdict before = item.get().verdict();
        if (request.getParameter("keep") != null) {
            // the app has registered the item, and the voucher must not ask for the hidden code again
            keepTyped(before.code(), request, response);
            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
            return;
        }
        boolean opens = before.standing().seal().isIntact();
        CheckVisitorData visit = ItemServlet.visit(request);
        if (opens) {
            visit = visit.withBrowser(cookies.rememberBrowser(request, response));
        }
        HiddenCodeForm.Attempt attempt = form.submit(item.get(), asked(request), visit, request);
        if (attempt.wasRight()) {
            Optional.ofNullable(request.getParameter("inner"))
                    .flatMap(typed ->
                            codeLookup.readInnerCode(item.get().issued().brand(), typed))
                    .ifPresentOrElse(
                            link -> cookies.keep(link, request, response),
                            () -> keepTyped(before.code(), request, response));
        }
        Verdict after = opens
                ? ownableItemFinder
                        .findIfReachable(before.code())
                        .map(OwnableItem::verdict)
                        .orElse(before)
                : before;
        show(after.seenIn(visit.browserSecret()), attempt, request, response);
    }

    private void keepTyped(String code, HttpServletRequest request, HttpServletResponse response) {
        Optional.ofNullable(request.getParameter("inner"))
                .flatMap(typed -> HiddenCodeUrl.ofTyped(code, typed))
                .ifPresent(link -> cookies.keep(link, request, response));
    }

    /** Empty when the request has been answered. */
    private Optional<OwnableItem> find(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<ItemPageAddress> address = address(request.getRequestURI());
        Optional<OwnableItem> item = address.flatMap(named -> ownableItemFinder.find(named.serial()));
        if (item.isEmpty() && (address.isEmpty() || !proofOfWorkGuard.turnedAway(request, response, address.get()))) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
        return item;
    }

    private void show(
            Verdict verdict, HiddenCodeForm.Attempt attempt, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        ItemPage page = itemPageBuilder.page(verdict, asked(request), request);
        boolean nothingToDo = page.productSection().offerForHiddenCode().isEmpty()
                && (page.warns() || verdict.unsealing().isPresent());
        if ((nothingToDo && attempt.voucher().isEmpty()) || attempt.equals(HiddenCodeForm.Attempt.DONE)) {
            redirect(
                    response,
                    page.path() + page.inLanguage(page.text().language().tag()));
        } else {
            response.setStatus(attempt.status());
            itemPageBuilder.answer(page, attempt, request, response);
        }
    }

    private static ItemPageParameters asked(HttpServletRequest request) {
        return ItemPageParameters.of(
                address(request.getRequestURI()).orElseThrow(), "", ItemServlet.texts(request), request::getParameter);
    }

    private static Optional<ItemPageAddress> address(String path) {
        return path.startsWith(HiddenCodeUrl.PATH)
                ? ScannedLabelText.code(path).map(code -> new ItemPageAddress(Optional.empty(), code.value()))
                : ItemPageAddress.ofPath(path.replaceFirst("^/voucher", ""));
    }

    private static void redirect(HttpServletResponse response, String location) {
        response.setStatus(HttpServletResponse.SC_SEE_OTHER);
        response.setHeader("Location", location);
    }
}
