package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.search.SearchMatch;
import com.jitrace.app.insight.search.SearchQueries;
import com.jitrace.app.web.console.layout.Navigation;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows what a text finds, as far as the person may open it. A text that names one thing goes straight there. */
@Named
@RequestScoped
public class SearchPage {
    /** A hit with the address of its page. */
    public record HitLink(SearchMatch hit, String address) {}

    private final SearchQueries searchQueries;
    private final Navigation navigation;
    private final PageAddress pageAddress;
    private @Nullable List<HitLink> hits;

    @Inject
    SearchPage(SearchQueries searchQueries, Navigation navigation, PageAddress pageAddress) {
        this.searchQueries = searchQueries;
        this.navigation = navigation;
        this.pageAddress = pageAddress;
    }

    public List<HitLink> hits() {
        if (hits == null) {
            hits = searchQueries.find(pageAddress.text("q")).stream()
                    .flatMap(hit -> address(hit).map(address -> new HitLink(hit, address)).stream())
                    .toList();
        }
        return hits;
    }

    public void goStraight() throws IOException {
        List<HitLink> exact = hits().stream().filter(link -> link.hit().exact()).toList();
        if (exact.size() == 1 && !pageAddress.isRenewal()) {
            FacesContext.getCurrentInstance()
                    .getExternalContext()
                    .redirect(exact.getFirst().address());
        }
    }

    private Optional<String> address(SearchMatch hit) {
        String id = pageAddress.encoded(hit.id());
        return switch (hit.kind()) {
            case ITEM, NEAR ->
                first("item?code=" + id, "trace?way=back&of=" + id).or(() -> Optional.of("/verify?code=" + id));
            case UNIT -> first("item?code=" + id);
            case ORDER -> first("codes?batch=" + id, "goods?q=" + id, "trace?way=forward&of=" + id);
            case DESPATCH -> first("despatches?id=" + id);
            case LOT -> first("trace?way=forward&of=" + id);
            case PRODUCT -> first("product?id=" + id, "goods?product=" + id);
            case PARTNER -> first("partners?q=" + pageAddress.encoded(hit.title()), "goods?with=" + id);
            case REPORT -> first("reports?id=" + id);
        };
    }

    /** The first of these pages that the person may open. */
    private Optional<String> first(String... pages) {
        return Arrays.stream(pages)
                .filter(page -> navigation.allows(page.substring(0, page.indexOf('?'))))
                .map(page -> "/console/" + page.replace("?", ".xhtml?"))
                .findFirst();
    }
}
