package com.jitrace.app.web.console.partner;

import com.jitrace.app.geo.AreaListInput;
import com.jitrace.app.governance.PartnerAdmissionApplication;
import com.jitrace.app.governance.PartnerInvitationService;
import com.jitrace.app.governance.tier.AuthorisationPreset;
import com.jitrace.app.governance.tier.PartnerAdmissionService;
import com.jitrace.app.governance.tier.PartnerAdmitter;
import com.jitrace.app.governance.tier.PartnerAdmitterFinder;
import com.jitrace.app.governance.tier.PartnerForm;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Admits partners one by one. */
@Named
@RequestScoped
public class NewPartnerBean {
    private final PartnerAdmitterFinder partnerAdmitterFinder;
    private final PartnerAdmissionService partnerAdmissionService;
    private final SaveResultMessages saveResultMessages;
    private final ConsolePageContext consolePageContext;
    private final PartnerDetailsFields details = new PartnerDetailsFields();
    private String under = "";
    private String name = "";
    private String login = "";
    private String reference = "";
    private String places = "";
    private String link = "";
    private String kind = AuthorisationPreset.DISTRIBUTOR.name();
    private int days = PartnerForm.USUAL_DAYS;
    private boolean admits;
    private @Nullable List<PartnerAdmitter> all;
    private final PartnerInvitationService partnerInvitationService;

    @Inject
    NewPartnerBean(
            PartnerAdmitterFinder partnerAdmitterFinder,
            PartnerAdmissionService partnerAdmissionService,
            SaveResultMessages saveResultMessages,
            ConsolePageContext consolePageContext,
            PartnerInvitationService partnerInvitationService) {
        this.partnerInvitationService = partnerInvitationService;
        this.partnerAdmitterFinder = partnerAdmitterFinder;
        this.partnerAdmissionService = partnerAdmissionService;
        this.saveResultMessages = saveResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public List<PartnerAdmitter> patrons() {
        if (all == null) {
            all = partnerAdmitterFinder.all();
        }
        return all;
    }

    public boolean isRightOffered() {
        return patrons().stream().anyMatch(PartnerAdmitter::canPassTheRightOn);
    }

    /** The brand, and the places of the right. */
    public String words(PartnerAdmitter patron) {
        return patron.brand()
                + patron.right()
                        .map(right -> " · "
                                + AreaListInput.write(
                                        patron.territory().stream().sorted().toList(),
                                        consolePageContext.text().language()))
                        .orElse("");
    }

    public @Nullable String admit() {
        if (patrons().isEmpty()) {
            return askOperators();
        }
        return switch (partnerAdmissionService.admit(
                under, new PartnerForm(name, login, reference, kind, places, days, admits, details.details()))) {
            case PartnerAdmissionService.NotAdmitted not -> saveResultMessages.refuse(not.faults());
            case PartnerAdmissionService.Admitted admitted ->
                admitted.token().isPresent()
                        ? show(admitted.token().get())
                        : consolePageContext.go("partners", "tiers.admitted", admitted.name());
        };
    }

    /** Before rules 3, and for an administrator from an identity provider, only the operators can admit. */
    private @Nullable String askOperators() {
        Set<Role> roles = AuthorisationPreset.named(kind)
                .orElse(AuthorisationPreset.DISTRIBUTOR)
                .roles();
        return switch (reference.isBlank()
                ? partnerInvitationService.inviteNew(
                        name.strip(), login.strip(), PartnerInvitationService.Trade.of(roles))
                : partnerInvitationService.inviteKnown(reference.strip())) {
            case PartnerInvitationService.Invited invited -> show(invited.token());
            case PartnerInvitationService.Asked asked ->
                consolePageContext.go("partners", "partners.asked", asked.name());
            case PartnerInvitationService.NotInvited not ->
                consolePageContext.refuse(consolePageContext.say(not.code()));
        };
    }

    /** The partners that wait for the operators. */
    public List<String> requests() {
        return partnerInvitationService.requests().stream()
                .filter(one -> one.state() != PartnerAdmissionApplication.State.ADMITTED)
                .map(one -> one.partner() + ": " + consolePageContext.say("partners.request." + one.state()))
                .toList();
    }

    private @Nullable String show(String token) {
        link = consolePageContext.site() + SecretLinkPurpose.INVITATION.address(token);
        details.show(PartnerDetails.NONE);
        name = "";
        login = "";
        places = "";
        return null;
    }

    /** The link for a new partner's first account; shown only in this answer. */
    public String link() {
        return link;
    }

    /** Only a brand notes details, and only when it admits a partner itself. */
    public boolean hasDetails() {
        return patrons().stream().anyMatch(patron -> patron.right().isEmpty());
    }

    public PartnerDetailsFields getDetails() {
        return details;
    }

    public String getUnder() {
        return under;
    }

    public void setUnder(@Nullable String under) {
        this.under = under == null ? "" : under;
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }

    public String getLogin() {
        return login;
    }

    public void setLogin(@Nullable String login) {
        this.login = login == null ? "" : login;
    }

    public String getReference() {
        return reference;
    }

    public void setReference(@Nullable String reference) {
        this.reference = reference == null ? "" : reference;
    }

    public String getKind() {
        return kind;
    }

    public void setKind(@Nullable String kind) {
        this.kind = kind == null ? "" : kind;
    }

    public String getPlaces() {
        return places;
    }

    public void setPlaces(@Nullable String places) {
        this.places = places == null ? "" : places;
    }

    public int getDays() {
        return days;
    }

    public void setDays(int days) {
        this.days = days;
    }

    public boolean isAdmits() {
        return admits;
    }

    public void setAdmits(boolean admits) {
        this.admits = admits;
    }
}
