package com.jitrace.app.web.console.account;

import com.jitrace.app.governance.BrandApplicationForm;
import com.jitrace.app.governance.BrandApplicationService;
import com.jitrace.app.governance.customer.LicencePlan;
import com.jitrace.app.governance.customer.PublicLicenceUsageService;
import com.jitrace.app.organisation.domainvalidation.DomainName;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.chain.adapter.http.ChainHttpApi;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.application.FacesMessage;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The form with which a brand applies for admission. */
@Named
@RequestScoped
public class BrandApplicationPage {
    /** The field for each fault; others concern the whole application. */
    private static final Map<String, String> FIELDS = Map.ofEntries(
            Map.entry("apply.legal-bad", "legal"),
            Map.entry("registration.bad", "registration"),
            Map.entry("registration.check-bad", "registration"),
            Map.entry("apply.name-bad", "display"),
            Map.entry("apply.name-taken", "display"),
            Map.entry("apply.domain-bad", "domain"),
            Map.entry("apply.prefixes-bad", "prefixes"),
            Map.entry("apply.prefixes-taken", "prefixes"),
            Map.entry("apply.contact-bad", "contact"),
            Map.entry("team.login-bad", "login"),
            Map.entry("mail.address-bad", "mail"),
            Map.entry("apply.codes-bad", "codes"));

    private final BrandApplicationService brandApplicationService;
    private final AnonymousRateLimits rateLimits;
    private final ConsolePageContext consolePageContext;
    private final ChainHttpApi chain;
    private String legalName = "";
    private String registrationNumber = "";
    private String displayName = "";
    private String domain = "";
    private String prefixes = "";
    private String contact = "";
    private String login = "";
    private String mail = "";
    private long codes = 10_000;
    private List<LicencePlan> plans = List.of();
    private final PublicLicenceUsageService publicLicenceUsageService;

    @Inject
    BrandApplicationPage(
            BrandApplicationService brandApplicationService,
            AnonymousRateLimits rateLimits,
            ConsolePageContext consolePageContext,
            ChainHttpApi chain,
            PublicLicenceUsageService publicLicenceUsageService) {
        this.publicLicenceUsageService = publicLicenceUsageService;
        this.chain = chain;
        this.brandApplicationService = brandApplicationService;
        this.rateLimits = rateLimits;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void load() {
        plans = publicLicenceUsageService.plans();
        plans.stream()
                .filter(plan -> plan.id().equals(consolePageContext.parameter("plan")))
                .forEach(plan -> codes = plan.codes());
    }

    public List<LicencePlan> plans() {
        return plans;
    }

    public boolean isPartner() {
        return brandApplicationService.isByPartner();
    }

    public boolean isChainClosed() {
        return chain.isClosed();
    }

    public @Nullable String apply() {
        long wait = rateLimits.apply(consolePageContext.address());
        if (wait > 0) {
            return consolePageContext.refuse(consolePageContext.say("apply.wait", wait));
        }
        Optional<MailRecipient> to =
                MailRecipient.read(mail, consolePageContext.text().language());
        if (to.isEmpty() && !mail.isBlank()) {
            mark("mail.address-bad");
            return null;
        }
        BrandApplicationForm wish = new BrandApplicationForm(
                legalName, registrationNumber, displayName, DomainName.in(domain), prefixes, contact, login, codes);
        BrandApplicationService.Outcome outcome = isPartner()
                ? brandApplicationService.applyAsPartner(wish, to)
                : brandApplicationService.apply(wish, to);
        if (outcome instanceof BrandApplicationService.Applied applied) {
            return consolePageContext.goToLink(SecretLinkPurpose.APPLICATION, applied.key(), "application.keep");
        }
        ((BrandApplicationService.NotApplied) outcome).codes().forEach(this::mark);
        return null;
    }

    /** Shows a fault at its field. */
    private void mark(String code) {
        String sentence = consolePageContext.say(code);
        FacesContext.getCurrentInstance()
                .addMessage(
                        Optional.ofNullable(FIELDS.get(code))
                                .map(field -> "f:" + field)
                                .orElse(null),
                        new FacesMessage(FacesMessage.SEVERITY_ERROR, sentence, sentence));
    }

    public String getRegistrationNumber() {
        return registrationNumber;
    }

    public void setRegistrationNumber(@Nullable String registrationNumber) {
        this.registrationNumber = registrationNumber == null ? "" : registrationNumber;
    }

    public String getLegalName() {
        return legalName;
    }

    public void setLegalName(@Nullable String legalName) {
        this.legalName = legalName == null ? "" : legalName;
    }

    public String getDisplayName() {
        return displayName;
    }

    public void setDisplayName(@Nullable String displayName) {
        this.displayName = displayName == null ? "" : displayName;
    }

    public String getDomain() {
        return domain;
    }

    public void setDomain(@Nullable String domain) {
        this.domain = domain == null ? "" : domain;
    }

    public String getPrefixes() {
        return prefixes;
    }

    public void setPrefixes(@Nullable String prefixes) {
        this.prefixes = prefixes == null ? "" : prefixes;
    }

    public String getContact() {
        return contact;
    }

    public void setContact(@Nullable String contact) {
        this.contact = contact == null ? "" : contact;
    }

    public String getLogin() {
        return login;
    }

    public void setLogin(@Nullable String login) {
        this.login = login == null ? "" : login;
    }

    public long getCodes() {
        return codes;
    }

    public void setCodes(long codes) {
        this.codes = codes;
    }

    public String getMail() {
        return mail;
    }

    public void setMail(@Nullable String mail) {
        this.mail = mail == null ? "" : mail;
    }
}
