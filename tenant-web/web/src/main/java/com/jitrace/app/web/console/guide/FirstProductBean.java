package com.jitrace.app.web.console.guide;

import com.jitrace.app.goods.catalogue.ProductWords;
import com.jitrace.app.goods.firstlabel.FirstProductService;
import com.jitrace.app.web.console.catalogue.PicturesBean;
import com.jitrace.app.web.console.form.ListMessages;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** The product of the guided start. */
@Named
@RequestScoped
public class FirstProductBean {
    private String gtin = "";
    private String name = "";
    private String description = "";
    private final FirstProductService firstProductService;
    private final PicturesBean pictures;
    private final ListMessages messages;

    @Inject
    FirstProductBean(FirstProductService firstProductService, PicturesBean pictures, ListMessages messages) {
        this.firstProductService = firstProductService;
        this.pictures = pictures;
        this.messages = messages;
    }

    @PostConstruct
    void load() {
        firstProductService.suggestion().ifPresent(words -> {
            gtin = words.gtin();
            name = words.name();
            description = words.description();
        });
    }

    public String sampleGtin() {
        return firstProductService.sampleGtin();
    }

    public @Nullable String choose() {
        return pictures.finish()
                ? messages.tell(
                        "start",
                        "guide.product-saved",
                        firstProductService.choose(new ProductWords(gtin, name, description), pictures.getHashes()))
                : null;
    }

    public String getGtin() {
        return gtin;
    }

    public void setGtin(@Nullable String gtin) {
        this.gtin = gtin == null ? "" : gtin.strip();
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name.strip();
    }

    public String getDescription() {
        return description;
    }

    public void setDescription(@Nullable String description) {
        this.description = description == null ? "" : description.strip();
    }
}
