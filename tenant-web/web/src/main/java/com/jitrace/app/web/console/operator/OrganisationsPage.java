package com.jitrace.app.web.console.operator;

import com.jitrace.app.governance.Admission;
import com.jitrace.app.governance.InvitingPartners;
import com.jitrace.app.governance.Licences;
import com.jitrace.app.governance.PartnerRequest;
import com.jitrace.app.organisation.account.HelpingWithPasswords;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Manages the organisations of the platform: licences for brands, and partners of brands. */
@Named
@RequestScoped
public class OrganisationsPage {
    private static final long CODES_MAX = 1_000_000_000L;
    private static final int DAYS_MAX = 3650;
    private final Organisations organisations;
    private final Admission admission;
    private final InvitingPartners inviting;

    @Inject
    private Licences licences;

    @Inject
    private HelpingWithPasswords helping;

    private final Clock clock;
    private final Shell shell;
    private String brand = "";
    private String partner = "";
    private long codes = 10_000;
    private int days = 365;
    private @Nullable List<Row> all;
    private String helped = "";
    private String link = "";

    @Inject
    @SuppressWarnings("NullAway.Init")
    OrganisationsPage(
            Organisations organisations, Admission admission, InvitingPartners inviting, Clock clock, Shell shell) {
        this.organisations = organisations;
        this.admission = admission;
        this.inviting = inviting;
        this.clock = clock;
        this.shell = shell;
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
            String licensed,
            String left,
            String alone) {}

    /** A partner that a brand proposed. */
    public record Wanted(String brandId, String brand, String partnerId, String partner) {}

    /** Partners that brands asked for and that no operator has proposed yet. */
    public List<Wanted> wanted() {
        return inviting.open().stream()
                .filter(waiting -> waiting.state() == PartnerRequest.State.OPEN)
                .map(w -> new Wanted(w.brandId(), w.brand(), w.partnerId(), w.partner()))
                .toList();
    }

    /** Proposes to admit the partner. */
    private @Nullable String admit(String brandId, String partnerId) {
        brand = brandId;
        partner = partnerId;
        return admit();
    }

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
                organisation.kind() == Organisation.Kind.BRAND ? shell.number(sum.granted()) : "",
                organisation.kind() == Organisation.Kind.BRAND ? shell.number(sum.left()) : "",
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

    public List<Row> brands() {
        return ofKind("BRAND");
    }

    public List<Row> partners() {
        return ofKind("PARTNER");
    }

    private List<Row> ofKind(String kind) {
        return all().stream().filter(row -> row.kind().equals(kind)).toList();
    }

    public @Nullable String grant() {
        Optional<OrganisationId> to = chosen(brands(), brand);
        if (to.isEmpty() || codes < 1 || codes > CODES_MAX || days < 1 || days > DAYS_MAX) {
            return shell.refuse(shell.say("organisations.grant-bad", CODES_MAX, DAYS_MAX));
        }
        long until = clock.millis() + Duration.ofDays(days).toMillis();
        admission.grantLicence(to.get(), new Admission.Grant(codes, until));
        return shell.go("proposals", "proposals.made");
    }

    public @Nullable String admit() {
        Optional<OrganisationId> to = chosen(brands(), brand);
        Optional<OrganisationId> who = chosen(partners(), partner);
        if (to.isEmpty() || who.isEmpty()) {
            return shell.refuse(shell.say("organisations.choose-both"));
        }
        return admission.admitPartner(to.get(), who.get()).isPresent()
                ? shell.go("proposals", "proposals.made")
                : shell.refuse(shell.say("organisations.admitted-already"));
    }

    private static Optional<OrganisationId> chosen(List<Row> rows, String id) {
        return rows.stream().map(Row::id).filter(id::equals).findFirst().map(OrganisationId::new);
    }

    public String getBrand() {
        return brand;
    }

    public void setBrand(@Nullable String brand) {
        this.brand = brand == null ? "" : brand;
    }

    public String getPartner() {
        return partner;
    }

    public void setPartner(@Nullable String partner) {
        this.partner = partner == null ? "" : partner;
    }

    public long getCodes() {
        return codes;
    }

    public void setCodes(long codes) {
        this.codes = codes;
    }

    public int getDays() {
        return days;
    }

    public void setDays(int days) {
        this.days = days;
    }

    /** @param row the ids of the brand and of its partner */
    public @Nullable String admitWanted(String row) {
        String[] ids = row.split(" ", 2);
        return admit(ids[0], ids[ids.length - 1]);
    }
}
