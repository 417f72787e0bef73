package com.jitrace.app.web.console.customer;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.governance.branddomain.BrandDomain;
import com.jitrace.app.governance.branddomain.BrandDomainService;
import com.jitrace.app.governance.branddomain.ServedDomainCache;
import com.jitrace.app.web.console.form.SaveResultMessages;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Leads a brand's administrator from a new domain to its use on labels. */
@Named
@RequestScoped
public class DomainPage {
    private @Nullable List<BrandDomain> all;
    private String name = "";
    private final BrandDomainService brandDomainService;
    private final ServedDomainCache servedDomainCache;
    private final BaseUrl platform;
    private final SaveResultMessages saveResultMessages;

    @Inject
    DomainPage(
            BrandDomainService brandDomainService,
            ServedDomainCache servedDomainCache,
            BaseUrl platform,
            SaveResultMessages saveResultMessages) {
        this.brandDomainService = brandDomainService;
        this.servedDomainCache = servedDomainCache;
        this.platform = platform;
        this.saveResultMessages = saveResultMessages;
    }

    public List<BrandDomain> all() {
        if (all == null) {
            all = brandDomainService.all();
        }
        return all;
    }

    public String platformName() {
        return platform.host();
    }

    public String nameOnLabels() {
        return all().stream()
                .filter(one -> one.getState() == BrandDomain.DomainState.ON_LABELS)
                .map(BrandDomain::getName)
                .findFirst()
                .orElseGet(platform::host);
    }

    public String testAddress(BrandDomain domain) {
        return servedDomainCache.testAddress(domain.getName());
    }

    public @Nullable String add() {
        return saveResultMessages.tell("domain", "domain.added", brandDomainService.add(name));
    }

    public @Nullable String validate(String domain) {
        return saveResultMessages.tell("domain", "domain.validated", brandDomainService.validate(domain));
    }

    public @Nullable String choose(String domain) {
        return saveResultMessages.tell("domain", "domain.chosen", brandDomainService.choose(domain));
    }

    public @Nullable String remove(String domain) {
        return saveResultMessages.tell("domain", "domain.removed", brandDomainService.remove(domain));
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name.strip();
    }
}
