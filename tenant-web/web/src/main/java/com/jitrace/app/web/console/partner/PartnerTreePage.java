package com.jitrace.app.web.console.partner;

import com.jitrace.app.geo.AreaListInput;
import com.jitrace.app.governance.tier.PartnerTreeService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import com.jitrace.app.web.console.list.TreeModelFactory;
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
public class PartnerTreePage {
    private final PartnerTreeService partnerTreeService;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<PartnerTreeService.TierRow> opened;
    private @Nullable TreeNode<PartnerTreeService.TierRow> tree;
    private final CurrentUser user;

    @Inject
    PartnerTreePage(
            PartnerTreeService partnerTreeService,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            CurrentUser user) {
        this.user = user;
        this.partnerTreeService = partnerTreeService;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public DatabasePagedListSource<PartnerTreeService.TierRow> rows() {
        return partnerTreeService::page;
    }

    /** The partners that have partners of their own, with those. */
    public TreeNode<PartnerTreeService.TierRow> tree() {
        if (tree == null) {
            tree = TreeModelFactory.of(partnerTreeService.inTiers(), PartnerTreeService.TierRow::level);
        }
        return tree;
    }

    /** Where it stands in the tree, in words. */
    public String position(PartnerTreeService.TierRow row) {
        return Stream.of(
                        row.brand().equals(consolePageContext.organisation())
                                ? ""
                                : consolePageContext.say("tiers.for", row.brand()),
                        row.parentName().isEmpty() ? "" : consolePageContext.say("tiers.below", row.parentName()),
                        row.receipts() == PartnerTreeService.Receipts.RECORDED
                                ? ""
                                : consolePageContext.say("tiers.receipts." + row.receipts()),
                        row.admitsOthers() ? consolePageContext.say("tiers.admits-short") : "")
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    /** What the brand has noted about it, in one line. */
    public String details(PartnerTreeService.TierRow row) {
        PartnerDetails noted = row.details();
        return Stream.of(
                        noted.number(),
                        noted.contact(),
                        noted.phone(),
                        noted.address(),
                        noted.salesperson().isEmpty()
                                ? ""
                                : consolePageContext.say("partners.salesperson-is", noted.salesperson()))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    public String regions(PartnerTreeService.TierRow row) {
        return row.territory().contains("*")
                ? consolePageContext.say("partners.everywhere")
                : partyPlaceAndTimeWording.some(row.territory().stream()
                        .map(partyPlaceAndTimeWording::region)
                        .toList());
    }

    /** All its places, as the import reads them back. */
    public String area(PartnerTreeService.TierRow row) {
        return AreaListInput.write(row.territory(), consolePageContext.text().language());
    }

    /** Whether anybody can read a question to this partner. */
    public boolean hasJoined(String party) {
        return partnerTreeService.hasJoined(new PartyId(party));
    }

    public boolean isBrand() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    /** The partner in the address, if it is one of the brand's own. */
    public List<PartnerTreeService.TierRow> opened() {
        if (opened == null) {
            opened = partnerTreeService.branch(new PartyId(pageAddress.text("partner"))).stream()
                    .limit(1)
                    .filter(PartnerTreeService.TierRow::ofOwnBrand)
                    .toList();
        }
        return opened;
    }
}
