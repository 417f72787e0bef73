package com.jitrace.app.web.console.operator;

import com.jitrace.app.governance.Licences;
import com.jitrace.app.organisation.account.HelpingWithPasswords;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.web.console.layout.Shell;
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
    private final Organisations organisations;
    private final Shell shell;
    private final Licences licences;
    private final HelpingWithPasswords helping;
    private @Nullable List<Row> all;
    private String helped = "";
    private String link = "";
    private boolean pending;

    @Inject
    OrganisationsPage(Organisations organisations, Shell shell, Licences licences, HelpingWithPasswords helping) {
        this.organisations = organisations;
        this.shell = shell;
        this.licences = licences;
        this.helping = helping;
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
            Map<String, String> alone = helping.lastAdministrators();
            all = organisations.all().stream()
                    .map(one -> row(one, alone.getOrDefault(one.id().value(), "")))
                    .toList();
        }
        return all;
    }

    private Row row(Organisation organisation, String alone) {
        Licences.Sum sum = licences.of(organisation);
        return new Row(
                organisation.id().value(),
                organisations.hasEnded(organisation.id())
                        ? shell.say("leaving.has-left", organisation.name())
                        : organisation.name(),
                organisation.kind().name(),
                organisation.domain(),
                shell.minute(organisation.createdAt()),
                organisation.kind() == Organisation.Kind.BRAND ? sum.granted() : null,
                organisation.kind() == Organisation.Kind.BRAND ? sum.left() : null,
                alone);
    }

    /** Creates a link with which the only administrator of an organisation can choose a new password. */
    public @Nullable String help(String id) {
        if (all().stream().noneMatch(one -> one.id().equals(id))) {
            return shell.refuse(shell.say("error.409.text"));
        }
        HelpingWithPasswords.Help outcome = helping.helpLastAdministrator(new OrganisationId(id));
        if (outcome instanceof HelpingWithPasswords.Link made) {
            helped = made.login();
            pending = made.pending();
            link = shell.site() + "/console/password.xhtml?token=" + made.token();
            return null;
        }
        return shell.refuse(shell.say(((HelpingWithPasswords.NoLink) outcome).code()));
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

    public List<HelpingWithPasswords.PendingLink> toConfirm() {
        return helping.toConfirm();
    }

    public @Nullable String confirmLink(String id) {
        Optional<String> refusal = helping.confirm(id);
        return refusal.isPresent()
                ? shell.refuse(shell.say(refusal.get()))
                : shell.go("organisations", "password.link-confirmed");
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
