package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItems;
import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.goods.code.HiddenCodeLink;
import com.jitrace.app.goods.code.LabelText;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Answers the link under a seal, and the form in which a buyer uses an item's hidden code. The link only moves its hidden code into a cookie and leads
 * to the item's page, because messengers fetch links for their previews.
 */
@WebServlet({"/h/*", "/voucher/*"})
public class HiddenCodeServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    private final transient OwnableItems items;
    private final transient HiddenCodeForm form;
    private final transient HiddenCodeCookies cookies;
    private final transient GuessDesk guesses;
    private final transient PageMaker pages;

    @Inject
    public HiddenCodeServlet(
            OwnableItems items, HiddenCodeForm form, HiddenCodeCookies cookies, GuessDesk guesses, PageMaker pages) {
        this.items = items;
        this.form = form;
        this.cookies = cookies;
        this.guesses = guesses;
        this.pages = pages;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<HiddenCodeLink> link = HiddenCodeLink.read(request.getRequestURI());
        if (link.isPresent()) {
            follow(link.get(), request, response);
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

    /** The answer is the same for any code, so that it helps nobody to guess one. */
    private void follow(HiddenCodeLink link, HttpServletRequest request, HttpServletResponse response) {
        Visit visit = ItemServlet.visit(request);
        if (visit.person()) {
            items.findIfReachable(link.code().value()).ifPresent(item -> form.noteScan(item, link, visit));
        }
        cookies.keep(link, response);
        cookies.prepareBrowser(request, response);
        String language = request.getParameter("lang") == null
                ? ""
                : "?lang=" + ItemServlet.chosen(request).tag();
        redirect(response, new Address(Optional.empty(), link.code().value()).path() + language);
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<OwnableItem> item = find(request, response);
        if (item.isEmpty()) {
            return;
        }
        Verdict before = item.get().verdict();
        boolean opens = before.standing().seal().isIntact();
        Visit visit = ItemServlet.visit(request);
        if (opens) {
            visit = visit.withBrowser(cookies.rememberBrowser(request, response));
        }
        HiddenCodeForm.Attempt attempt = form.submit(item.get(), asked(request), visit, request);
        Verdict after = opens
                ? items.findIfReachable(before.code()).map(OwnableItem::verdict).orElse(before)
                : before;
        show(after.seenIn(visit.browserSecret()), attempt, request, response);
    }

    /** Empty when the request has been answered. */
    private Optional<OwnableItem> find(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<Address> address = address(request.getRequestURI());
        Optional<OwnableItem> item = address.flatMap(named -> items.find(named.serial()));
        if (item.isEmpty() && (address.isEmpty() || !guesses.turnedAway(request, response, address.get()))) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        }
        return item;
    }

    private void show(
            Verdict verdict, HiddenCodeForm.Attempt attempt, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        ItemPage page = pages.page(verdict, asked(request), List.of());
        boolean nothingToDo = verdict.unsealing().isPresent()
                && attempt.voucher().isEmpty()
                && page.productSection().offer().isEmpty();
        if ((page.warns() && attempt.voucher().isEmpty())
                || nothingToDo
                || attempt.equals(HiddenCodeForm.Attempt.DONE)) {
            redirect(
                    response,
                    page.path() + page.inLanguage(page.text().language().tag()));
        } else {
            response.setStatus(attempt.status());
            pages.answer(page, attempt, request, response);
        }
    }

    private static PageRequest asked(HttpServletRequest request) {
        return PageRequest.of(
                address(request.getRequestURI()).orElseThrow(), "", ItemServlet.texts(request), request::getParameter);
    }

    private static Optional<Address> address(String path) {
        return path.startsWith(HiddenCodeLink.PATH)
                ? LabelText.code(path).map(code -> new Address(Optional.empty(), code.value()))
                : Address.ofPath(path.replaceFirst("^/voucher", ""));
    }

    private static void redirect(HttpServletResponse response, String location) {
        response.setStatus(HttpServletResponse.SC_SEE_OTHER);
        response.setHeader("Location", location);
    }
}
