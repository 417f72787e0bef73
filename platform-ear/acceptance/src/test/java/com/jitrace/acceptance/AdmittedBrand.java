package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

/** A brand that came in by the normal procedure. A number makes its name, domain and GS1 prefix unique among the brands of this process. */
public final class AdmittedBrand {
    private static final int LICENSED_CODES = 100_000;
    private static final Duration LICENSED_FOR = Duration.ofDays(365);
    private static final Duration KNOWN_WITHIN = Duration.ofSeconds(60);
    private static final AtomicInteger NUMBERS = new AtomicInteger(100);

    private final OperatedSite site;
    private final String prefix;
    private final Team team;

    private AdmittedBrand(OperatedSite site, String prefix, Team team) {
        this.site = site;
        this.prefix = prefix;
        this.team = team;
    }

    /** Applies, proves the domain, lets the site's two operators sign, and opens the accounts of two administrators. */
    public static AdmittedBrand admit(OperatedSite site, String nameWithoutNumber) throws IOException {
        int number = NUMBERS.incrementAndGet();
        String name = nameWithoutNumber + " " + number;
        String prefix = "9507" + number;
        String application = apply(site, name, prefix);
        Client operator = Client.of(site, "operator");
        operator.done("/api/v1/applications/" + application + "/checks", "{}");
        JsonObject proposed = operator.done(
                "/api/v1/applications/" + application + "/proposals",
                "{\"codes\":%d,\"until\":%d,\"licenceSeen\":true}"
                        .formatted(
                                LICENSED_CODES, Instant.now().plus(LICENSED_FOR).toEpochMilli()));
        Team team = new Team(site, name, "brand-admin", sign(site, proposed).getString("invitation"));
        team.user("brand-admin-2");
        return new AdmittedBrand(site, prefix, team);
    }

    /** Returns the id of the application. */
    private static String apply(OperatedSite site, String name, String prefix) throws IOException {
        String domain = label(name) + ".example";
        JsonObject applied = Client.withKey(site, "").done("/api/v1/applications", """
                        {"legalName":"%1$s Ltd","displayName":"%1$s","domain":"%2$s","prefixes":"%3$s",
                         "contact":"Office","login":"%4$s","codes":%5$d}""".formatted(
                        name, domain, prefix, Team.login("brand-admin", name), LICENSED_CODES));
        Files.writeString(site.home().resolve("domain-proofs.csv"), domain + "," + applied.getString("token") + "\n");
        return Client.row(Client.of(site, "operator").get("/api/v1/applications"), "domain", domain)
                .getString("id");
    }

    /** The name as a label of a domain. */
    static String label(String name) {
        return name.toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    private static JsonObject sign(OperatedSite site, JsonObject proposed) {
        return Client.of(site, "operator-2")
                .postFinal("/api/v1/proposals/" + proposed.getString("proposal") + "/approvals", "{}");
    }

    public Team team() {
        return team;
    }

    /** The brand's GTIN-13 with this item reference, from 0 to 99,999. */
    public String gtin(int number) {
        return withCheckDigit(prefix + "%05d".formatted(number));
    }

    /** @param digits twelve */
    static String withCheckDigit(String digits) {
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            sum += (digits.charAt(i) - '0') * (i % 2 == 0 ? 1 : 3);
        }
        return digits + (10 - sum % 10) % 10;
    }

    /** Invites a new organisation, whose first person is a distributor, and has it admitted. */
    public Team bringPartner(String nameWithoutNumber) {
        String name = nameWithoutNumber + " " + NUMBERS.incrementAndGet();
        JsonObject invited = team.client("brand-admin")
                .done(
                        "/api/v1/partners/invitations",
                        "{\"name\":\"%s\",\"login\":\"%s\"}".formatted(name, Team.login("distributor", name)));
        Team partner = new Team(site, name, "distributor", invited.getString("token"));
        admitPartner(partner);
        return partner;
    }

    /** The operators admit an organisation as this brand's partner. */
    public void admitPartner(Team partner) {
        sign(
                site,
                Client.of(site, "operator")
                        .done(
                                "/api/v1/organisations/" + team.id() + "/partners",
                                "{\"partner\":\"" + partner.id() + "\"}"));
        Client administrator = team.client("brand-admin");
        assertThat(DeadlinePoller.await(
                        KNOWN_WITHIN,
                        () -> administrator.text("/api/v1/partners").contains(partner.name())))
                .as("%s knows %s", team.name(), partner.name())
                .isTrue();
        partner.catchUpWith(team);
    }

    /** The id under which the chain knows a partner of this brand. */
    public String party(Team partner) {
        return Client.row(team.client("brand-admin").get("/api/v1/partners"), "name", partner.name())
                .getString("party");
    }
}
