package com.jitrace.app.web.console.industry;

import com.jitrace.app.insight.industry.PackFindingQueries;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** Lists what industry packs have found in the brand's steps. */
@Named
@RequestScoped
public class PackFindingsPage {

    private final PackFindingQueries packFindingQueries;

    @Inject
    PackFindingsPage(PackFindingQueries packFindingQueries) {
        this.packFindingQueries = packFindingQueries;
    }

    public DatabasePagedListSource<PackFindingQueries.StoredFinding> rows() {
        return packFindingQueries::page;
    }
}
