package com.jitrace.app.web.console.guide;

import com.jitrace.app.goods.catalogue.MinimalProductForm;
import com.jitrace.app.goods.firstlabel.FirstProductService;
import com.jitrace.app.web.console.catalogue.ProductPicturesBean;
import com.jitrace.app.web.console.form.SaveResultMessages;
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
    private final ProductPicturesBean pictures;
    private final SaveResultMessages saveResultMessages;

    @Inject
    FirstProductBean(
            FirstProductService firstProductService,
            ProductPicturesBean pictures,
            SaveResultMessages saveResultMessages) {
        this.firstProductService = firstProductService;
        this.pictures = pictures;
        this.saveResultMessages = saveResultMessages;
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
                ? saveResultMessages.tell(
                        "start",
                        "guide.product-saved",
                        firstProductService.choose(
                                new MinimalProductForm(gtin, name, description), pictures.getHashes()))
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
