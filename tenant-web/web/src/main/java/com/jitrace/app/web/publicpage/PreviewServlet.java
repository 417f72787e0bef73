package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.campaign.VoucherOffer;
import com.jitrace.app.consumer.page.BrandContent;
import com.jitrace.app.consumer.verification.AuthorisedShopFinder;
import com.jitrace.app.consumer.verification.SampleVerdicts;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.catalogue.BrandText;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductDraftService;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.supply.assembly.BillOfMaterialService;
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

    private final transient ProductCatalogue productCatalogue;
    private final transient CodeOrderService codeOrderService;
    private final transient CurrentUser user;

    @Inject
    private transient OrganisationDirectory organisationDirectory;

    @Inject
    private transient CodeLookup codeLookup;

    @Inject
    private transient ItemPageBuilder itemPageBuilder;

    @Inject
    private transient Clock clock;

    @Inject
    private transient BrandPresentationService brandPresentationService;

    @Inject
    private transient BillOfMaterialService billOfMaterialService;

    @Inject
    private transient ProductDraftService productDraftService;

    @Inject
    public PreviewServlet(ProductCatalogue productCatalogue, CodeOrderService codeOrderService, CurrentUser user) {
        this.productCatalogue = productCatalogue;
        this.codeOrderService = codeOrderService;
        this.user = user;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        Optional<VerdictState> state = Arrays.stream(VerdictState.values())
                .filter(one -> one.name().equals(request.getParameter("state")))
                .findFirst();
        if (state.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        SignedInUser who = user.required();
        Optional<ProductData> draft = productDraftService.find(text(request, "draft"));
        Optional<Product> product = draft.isPresent() ? Optional.empty() : product(who, text(request, "product"));
        SampleVerdicts.Subject subject = new SampleVerdicts.Subject(
                who.organisationName(),
                organisationDirectory
                        .find(who.organisation())
                        .map(Organisation::domain)
                        .orElse(""),
                draft.or(() -> product.map(Product::sheet)),
                product.flatMap(this::anyItem),
                product.map(shown -> billOfMaterialService.sample(shown.id())).orElse(List.of()));
        Texts reader = ItemServlet.texts(request);
        ItemPageAddress address = new ItemPageAddress(product.map(Product::gtin), SampleVerdicts.CODE);
        ItemPage page = itemPageBuilder.preview(
                who.organisation(),
                SampleVerdicts.of(state.get(), subject, clock.millis()),
                ItemPageParameters.of(address, "", reader, name -> null),
                new BrandContent(
                        brandPresentationService
                                .look()
                                .with(text(request, "colour"), text(request, "accent"), text(request, "order")),
                        words(request, who, reader),
                        AuthorisedShopFinder.Shops.NONE,
                        false,
                        Optional.ofNullable(request.getParameter("voucher"))
                                .map(asked -> VoucherOffer.sample(reader))));
        itemPageBuilder.answer(page, request, response);
    }

    /** The requested product, else the first one. */
    private Optional<Product> product(SignedInUser who, String id) {
        return productCatalogue
                .find(who.organisation(), new ProductId(id))
                .or(() -> productCatalogue.all(who.organisation()).stream().findFirst());
    }

    private Optional<IssuedItem> anyItem(Product product) {
        return codeOrderService.newest().stream()
                .filter(batch -> batch.productId().equals(product.id()))
                .map(CodeBatch::ref)
                .flatMap(ref -> codeLookup.findBatch(ref).stream())
                .map(batch -> batch.item(
                        Code.withCheck(batch.ref()
                                + "0"
                                        .repeat(Code.LENGTH
                                                - 1
                                                - batch.ref().value().length())),
                        0))
                .findFirst();
    }

    /** The texts in the request, else the saved ones. */
    private Optional<BrandPresentationService.Shown> words(HttpServletRequest request, SignedInUser who, Texts reader) {
        if (request.getParameter("greeting") == null) {
            return brandPresentationService.read(who.organisation(), reader);
        }
        BrandText text = new BrandText(
                text(request, "greeting"),
                text(request, "care"),
                Optional.of(text(request, "link")).filter(BrandText::isHttps).orElse(""));
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new BrandPresentationService.Shown(reader.language().tag(), text));
    }

    private static String text(HttpServletRequest request, String name) {
        String value = Optional.ofNullable(request.getParameter(name)).orElse("");
        return value.substring(0, Math.min(value.length(), BrandText.CHARACTERS_MAX));
    }
}
