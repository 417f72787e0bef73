package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.campaign.VoucherOffer;
import com.jitrace.app.consumer.page.BrandContent;
import com.jitrace.app.consumer.verification.FindingShops;
import com.jitrace.app.consumer.verification.Samples;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.goods.catalogue.BrandText;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.PresentingBrand;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductDrafts;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.OrderingCodes;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.supply.assembly.DesigningProducts;
import com.jitrace.app.text.Texts;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Lets a brand preview the page of an item in any state, with a draft or with texts that are not saved yet. */
@WebServlet("/console/preview")
public class PreviewServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient Catalogue catalogue;
    private final transient OrderingCodes ordering;
    private final transient CurrentUser user;

    @Inject
    private transient Organisations organisations;

    @Inject
    private transient CodeLookup codeLookup;

    @Inject
    private transient PageMaker pages;

    @Inject
    private transient Clock clock;

    @Inject
    private transient PresentingBrand presenting;

    @Inject
    private transient DesigningProducts designing;

    @Inject
    private transient ProductDrafts drafts;

    @Inject
    public PreviewServlet(Catalogue catalogue, OrderingCodes ordering, CurrentUser user) {
        this.catalogue = catalogue;
        this.ordering = ordering;
        this.user = user;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<State> state = Arrays.stream(State.values())
                .filter(one -> one.name().equals(request.getParameter("state")))
                .findFirst();
        if (state.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        SignedIn who = user.required();
        Optional<ProductData> draft = drafts.find(text(request, "draft"));
        Optional<Product> product = draft.isPresent() ? Optional.empty() : product(who, text(request, "product"));
        Samples.Subject subject = new Samples.Subject(
                who.organisationName(),
                organisations.find(who.organisation()).map(Organisation::domain).orElse(""),
                draft.or(() -> product.map(Product::sheet)),
                product.flatMap(this::anyItem),
                product.map(shown -> designing.sample(shown.id())).orElse(List.of()));
        Texts reader = ItemServlet.texts(request);
        Address address = new Address(product.map(Product::gtin), Samples.CODE);
        ItemPage page = pages.preview(
                who.organisation(),
                Samples.of(state.get(), subject, clock.millis()),
                PageRequest.of(address, "", reader, name -> null),
                new BrandContent(
                        presenting
                                .look()
                                .with(text(request, "colour"), text(request, "accent"), text(request, "order")),
                        words(request, who, reader),
                        FindingShops.Shops.NONE,
                        false,
                        Optional.ofNullable(request.getParameter("voucher"))
                                .map(asked -> VoucherOffer.sample(reader))));
        pages.answer(page, request, response);
    }

    /** The requested product, else the first one. */
    private Optional<Product> product(SignedIn who, String id) {
        return catalogue
                .find(who.organisation(), id)
                .or(() -> catalogue.all(who.organisation()).stream().findFirst());
    }

    private Optional<IssuedItem> anyItem(Product product) {
        return ordering.all(0).stream()
                .filter(batch -> batch.productId().equals(product.id()))
                .map(CodeBatch::ref)
                .flatMap(ref -> codeLookup.findBatch(ref).stream())
                .map(batch -> batch.item(
                        Code.withCheck(batch.ref()
                                + "0".repeat(Code.LENGTH - 1 - batch.ref().length())),
                        0))
                .findFirst();
    }

    /** The texts in the request, else the saved ones. */
    private Optional<PresentingBrand.Shown> words(HttpServletRequest request, SignedIn who, Texts reader) {
        if (request.getParameter("greeting") == null) {
            return presenting.read(who.organisation(), reader);
        }
        BrandText text = new BrandText(
                text(request, "greeting"),
                text(request, "care"),
                Optional.of(text(request, "link")).filter(BrandText::isHttps).orElse(""));
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(new PresentingBrand.Shown(reader.language().tag(), text));
    }

    private static String text(HttpServletRequest request, String name) {
        String value = Optional.ofNullable(request.getParameter(name)).orElse("");
        return value.substring(0, Math.min(value.length(), BrandText.CHARACTERS_MAX));
    }
}
