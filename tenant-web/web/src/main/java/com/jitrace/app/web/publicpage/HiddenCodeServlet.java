package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItems;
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
import java.util.function.Function;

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
            cookies.keep(link.get(), response);
            String language = request.getParameter("lang") == null
                    ? ""
                    : "?lang=" + ItemServlet.chosen(request).tag();
            redirect(response, new Address(Optional.empty(), link.get().code().value()).path() + language);
        } else {
            answer(request, response, item -> HiddenCodeForm.Attempt.NONE);
        }
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        answer(request, response, item -> form.submit(item, request));
    }

    private void answer(
            HttpServletRequest request, HttpServletResponse response, Function<OwnableItem, HiddenCodeForm.Attempt> use)
            throws ServletException, IOException {
        Optional<Address> address = address(request.getRequestURI());
        Optional<OwnableItem> item = address.flatMap(named -> items.find(named.serial()));
        if (item.isEmpty()) {
            if (address.isEmpty() || !guesses.turnedAway(request, response, address.get())) {
                response.sendError(HttpServletResponse.SC_NOT_FOUND);
            }
            return;
        }
        HiddenCodeForm.Attempt attempt = use.apply(item.get());
        ItemPage page = pages.page(
                item.get().verdict(),
                PageRequest.of(address.orElseThrow(), "", ItemServlet.texts(request), request::getParameter),
                List.of());
        if (page.warns()) {
            redirect(
                    response,
                    page.path() + page.inLanguage(page.text().language().tag()));
        } else {
            response.setStatus(attempt.status());
            pages.answer(page, attempt, request, response);
        }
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
