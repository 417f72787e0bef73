package com.jitrace.app.web.console.care;

import com.jitrace.app.consumer.message.BrandNewsService;
import com.jitrace.app.consumer.message.OwnerNewsletter;
import com.jitrace.app.consumer.service.AfterSalesRefusal;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.text.Languages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A brand's news to owners. */
@Named
@RequestScoped
public class OwnerNewsBean {
    private final BrandNewsService brandNewsService;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<OwnerNewsletter> sent;
    private String product = "";
    private String language = "";
    private String title = "";
    private String text = "";

    @Inject
    OwnerNewsBean(BrandNewsService brandNewsService, ConsolePageContext consolePageContext) {
        this.brandNewsService = brandNewsService;
        this.consolePageContext = consolePageContext;
    }

    public List<OwnerNewsletter> sent() {
        if (sent == null) {
            sent = brandNewsService.newest();
        }
        return sent;
    }

    public long subscribers() {
        return brandNewsService.subscribers();
    }

    public @Nullable String send() {
        Optional<AfterSalesRefusal> refusal = brandNewsService.send(new BrandNewsService.NewsDraft(
                Optional.of(new ProductId(product)).filter(id -> !id.isEmpty()),
                Languages.ofConsumer(language),
                title,
                text));
        return refusal.isPresent()
                ? consolePageContext.refuse(consolePageContext.say(refusal.get().textKey()))
                : consolePageContext.go("aftersales", "aftersales.news-queued");
    }

    public String getProduct() {
        return product;
    }

    public void setProduct(@Nullable String product) {
        this.product = product == null ? "" : product;
    }

    public String getLanguage() {
        return language;
    }

    public void setLanguage(@Nullable String language) {
        this.language = language == null ? "" : language;
    }

    public String getTitle() {
        return title;
    }

    public void setTitle(@Nullable String title) {
        this.title = title == null ? "" : title;
    }

    public String getText() {
        return text;
    }

    public void setText(@Nullable String text) {
        this.text = text == null ? "" : text;
    }
}
