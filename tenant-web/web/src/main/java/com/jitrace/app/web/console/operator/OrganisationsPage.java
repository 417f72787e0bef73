package com.jitrace.app.web.console.operator;

import com.jitrace.app.governance.LicenceOverviewService;
import com.jitrace.app.organisation.account.PasswordResetService;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists the organisations of the platform, and helps their only administrators with a lost password. */
@Named
@RequestScoped
public class OrganisationsPage {
    private final OrganisationDirectory organisationDirectory;
    private final ConsolePageContext consolePageContext;
    private final LicenceOverviewService licenceOverviewService;
    private final PasswordResetService passwordResetService;
    private @Nullable List<Row> all;
    private String helped = "";
    private String link = "";
    private boolean pending;

    @Inject
    OrganisationsPage(
            OrganisationDirectory organisationDirectory,
            ConsolePageContext consolePageContext,
            LicenceOverviewService licenceOverviewService,
            PasswordResetService passwordResetService) {
        this.organisationDirectory = organisationDirectory;
        this.consolePageContext = consolePageContext;
        this.licenceOverviewService = licenceOverviewService;
        this.passwordResetService = passwordResetService;
    }

    /**
     * An organisation.
     *
     * @param alone sign-in name of its only administrator, or ""
     */
    public record Row(
            String id,
            String name,
            String kind,
            String domain,
            String since,
            @Nullable Long licensed,
            @Nullable Long left,
            String alone) {}

    public List<Row> all() {
        if (all == null) {
            Map<String, String> alone = passwordResetService.lastAdministrators();
            all = organisationDirectory.all().stream()
                    .map(one -> row(one, alone.getOrDefault(one.id().value(), "")))
                    .toList();
        }
        return all;
    }

    private Row row(Organisation organisation, String alone) {
        LicenceOverviewService.Sum sum = licenceOverviewService.of(organisation);
        return new Row(
                organisation.id().value(),
                organisationDirectory.hasEnded(organisation.id())
                        ? consolePageContext.say("leaving.has-left", organisation.name())
                        : organisation.name(),
                organisation.kind().name(),
                organisation.domain(),
                consolePageContext.minute(organisation.createdAt()),
                organisation.kind() == Organisation.Kind.BRAND ? sum.granted() : null,
                organisation.kind() == Organisation.Kind.BRAND ? sum.left() : null,
                alone);
    }

    /** Creates a link with which the only administrator of an organisation can choose a new password. */
    public @Nullable String help(String id) {
        if (all().stream().noneMatch(one -> one.id().equals(id))) {
            return consolePageContext.refuse(consolePageContext.say("error.409.text"));
        }
        PasswordResetService.Help outcome = passwordResetService.helpLastAdministrator(new OrganisationId(id));
        if (outcome instanceof PasswordResetService.Link made) {
            helped = made.login();
            pending = made.pending();
            link = consolePageContext.site() + SecretLinkPurpose.PASSWORD.address(made.token());
            return null;
        }
        return consolePageContext.refuse(consolePageContext.say(((PasswordResetService.NoLink) outcome).code()));
    }

    /** The sign-in name for which the password link was created. */
    public String helped() {
        return helped;
    }

    /** The new password link; shown only in this answer. */
    public String link() {
        return link;
    }

    public boolean isPending() {
        return pending;
    }

    public List<PasswordResetService.PendingLink> toConfirm() {
        return passwordResetService.toConfirm();
    }

    public @Nullable String confirmLink(String id) {
        Optional<String> refusal = passwordResetService.confirm(id);
        return refusal.isPresent()
                ? consolePageContext.refuse(consolePageContext.say(refusal.get()))
                : consolePageContext.go("organisations", "password.link-confirmed");
    }

    public List<Row> brands() {
        return ofKind("BRAND");
    }

    public List<Row> partners() {
        return ofKind("PARTNER");
    }

    private List<Row> ofKind(String kind) {
        return all().stream().filter(row -> row.kind().equals(kind)).toList();
    }

    static Optional<OrganisationId> chosen(List<Row> rows, String id) {
        return rows.stream().map(Row::id).filter(id::equals).findFirst().map(OrganisationId::new);
    }
}
