package com.jitrace.app.web.console.industry;

import com.jitrace.app.insight.industry.ListingFindings;
import com.jitrace.app.web.console.list.RowSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** Lists what industry packs have found in the brand's steps. */
@Named
@RequestScoped
public class FindingsPage {

    private final ListingFindings findings;

    @Inject
    FindingsPage(ListingFindings findings) {
        this.findings = findings;
    }

    public RowSource<ListingFindings.StoredFinding> rows() {
        return findings::page;
    }
}
