package com.jitrace.app.web.console.partner;

import com.jitrace.app.geo.TypedAreas;
import com.jitrace.app.governance.tier.ListingTiers;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.web.console.insight.Phrases;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.list.RowSource;
import com.jitrace.app.web.console.list.Trees;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.primefaces.model.TreeNode;

/** Shows the partners as a list, and their tiers as a tree. */
@Named
@RequestScoped
public class TiersPage {
    private final ListingTiers tiers;
    private final Phrases phrases;
    private final Here here;
    private final Shell shell;
    private @Nullable List<ListingTiers.TierRow> opened;
    private @Nullable TreeNode<ListingTiers.TierRow> tree;
    private final CurrentUser user;

    @Inject
    TiersPage(ListingTiers tiers, Phrases phrases, Here here, Shell shell, CurrentUser user) {
        this.user = user;
        this.tiers = tiers;
        this.phrases = phrases;
        this.here = here;
        this.shell = shell;
    }

    public RowSource<ListingTiers.TierRow> rows() {
        return tiers::page;
    }

    /** The partners that have partners of their own, with those. */
    public TreeNode<ListingTiers.TierRow> tree() {
        if (tree == null) {
            tree = Trees.of(tiers.inTiers(), ListingTiers.TierRow::level);
        }
        return tree;
    }

    /** Where it stands in the tree, in words. */
    public String position(ListingTiers.TierRow row) {
        return Stream.of(
                        row.brand().equals(shell.organisation()) ? "" : shell.say("tiers.for", row.brand()),
                        row.parentName().isEmpty() ? "" : shell.say("tiers.below", row.parentName()),
                        row.receipts() == ListingTiers.Receipts.RECORDED
                                ? ""
                                : shell.say("tiers.receipts." + row.receipts()),
                        row.admitsOthers() ? shell.say("tiers.admits-short") : "")
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    /** What the brand has noted about it, in one line. */
    public String details(ListingTiers.TierRow row) {
        PartnerDetails noted = row.details();
        return Stream.of(
                        noted.number(),
                        noted.contact(),
                        noted.phone(),
                        noted.address(),
                        noted.salesperson().isEmpty() ? "" : shell.say("partners.salesperson-is", noted.salesperson()))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    public String regions(ListingTiers.TierRow row) {
        return row.territory().contains("*")
                ? shell.say("partners.everywhere")
                : phrases.some(row.territory().stream().map(phrases::region).toList());
    }

    /** All its places, as the import reads them back. */
    public String area(ListingTiers.TierRow row) {
        return TypedAreas.write(row.territory(), shell.text().language());
    }

    /** Whether anybody can read a question to this partner. */
    public boolean hasJoined(String party) {
        return tiers.hasJoined(party);
    }

    public boolean isBrand() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    /** The partner in the address, if it is one of the brand's own. */
    public List<ListingTiers.TierRow> opened() {
        if (opened == null) {
            opened = tiers.branch(here.text("partner")).stream()
                    .limit(1)
                    .filter(ListingTiers.TierRow::ofOwnBrand)
                    .toList();
        }
        return opened;
    }
}
