package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.resolver.DigitalLink;
import com.jitrace.app.consumer.resolver.LinkSet;
import com.jitrace.app.consumer.resolver.LinkTarget;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.passport.format.DppJson;
import com.jitrace.app.passport.reading.PassportReadResult;
import com.jitrace.app.passport.reading.PublicPassportService;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Leads from a GS1 Digital Link to the passport that the EU's registry expects there. */
@ApplicationScoped
public class PassportLinks {
    private static final String LINK_TYPE = "dpp";

    private final PublicPassportService publicPassportService;
    private final BaseUrl base;

    @Inject
    PassportLinks(PublicPassportService publicPassportService, BaseUrl base) {
        this.publicPassportService = publicPassportService;
        this.base = base;
    }

    /**
     * Adds {@code gs1:dpp} to each level that has a passport. An item's link does not depend on its serial, because a link set must not tell
     * which codes exist.
     */
    LinkSet addTo(LinkSet links, DigitalLink link) {
        LinkSet all = links;
        for (String path : link.levels()) {
            Optional<ProductIdentifier> named = ProductIdentifier.read(path);
            boolean exists = named.isPresent()
                    && (named.get().code().isEmpty()
                            ? find(path).isPresent()
                            : publicPassportService.hasAny(named.get().gtin()));
            if (exists) {
                String page = named.get().page();
                String title = Texts.in(Language.ENGLISH).say("packs.passport");
                all = all.with(path, new LinkTarget(LINK_TYPE, page, title, List.of(), "text/html", true))
                        .with(
                                path,
                                new LinkTarget(
                                        LINK_TYPE, page + "?format=json", title, List.of(), "application/json", true));
            }
        }
        return all;
    }

    /** The public passport of a model or lot. */
    Optional<JsonObject> find(String path) {
        return publicPassportService.read(path, PublicPassportService.NEWEST, "")
                        instanceof PassportReadResult.Shown shown
                ? Optional.of(new DppJson(shown.passport(), base).compressed())
                : Optional.empty();
    }

    /** The same for an item; for most products it reads nothing from the database. */
    Optional<JsonObject> findOfItem(IssuedItem item) {
        return publicPassportService.pageOf(item).flatMap(this::find);
    }
}
