package com.jitrace.app.web.console.passport;

import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.passport.reading.ListingPassports;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Lists the brand's passports. */
@Named
@RequestScoped
public class PassportsPage {
    private final ListingPassports listing;
    private final Here here;
    private final Shell shell;
    private @Nullable ListPage<ListingPassports.PassportRow> page;

    @Inject
    PassportsPage(ListingPassports listing, Here here, Shell shell) {
        this.listing = listing;
        this.here = here;
        this.shell = shell;
    }

    public ListPage<ListingPassports.PassportRow> page() {
        if (page == null) {
            page = ListPage.of(
                    listing.count(here.text("q")),
                    here.pageNumber(),
                    offset -> listing.list(here.text("q"), offset, ListPage.ROWS_MAX));
        }
        return page;
    }

    public String about(ListingPassports.PassportRow row) {
        return shell.say("passports.granularity." + row.granularity().id()) + " "
                + switch (row.granularity()) {
                    case MODEL -> row.gtin();
                    case BATCH -> row.qualifier();
                    case ITEM -> shell.items(row.qualifier());
                };
    }

    public String state(ListingPassports.PassportRow row) {
        return shell.say(
                "passports.state." + (row.archived() && row.state().equals("FINAL") ? "ARCHIVED" : row.state()));
    }

    public String address(ListingPassports.PassportRow row) {
        return "/console/passport.xhtml?of="
                + here.encoded(listing.identifier(row).path());
    }
}
